meta.description:
  source: 30819d
  linted: 6cdz2j
  text: 本页已并入介绍 AWS 上的 Pod 网络与负载均衡器的附录。
(top):
  source: iw47fk
  linted: 9p95s1
  text: VPC CNI 插件的内容已并入 [AWS 上的 Pod 网络与负载均衡器](./aws-load-balancers.mdx)。
