meta.description:
  source: paih76
  linted: os7zhc
  text: 用 kubeadm 在空白机器上搭建集群，并为集群升级。
(top):
  source: rpx4bv
  linted: ymrtok
  text: |-
    # 安装与升级集群

    模拟节点运行 Debian 12，装有 containerd。你可以在上面照着 Kubernetes 官方文档的“安装 kubeadm”“使用 kubeadm 创建集群”和“升级 kubeadm 集群”操作。下面两条命令都会提供 `control-plane`、`worker-1` 和 `worker-2` 三台机器，用 `ssh` 即可登录：

    | 命令 | 得到的环境 |
    | --- | --- |
    | `workbook shell --cluster bare` | 机器开着交换空间，没有安装 Kubernetes 软件包，也没有启用 `br_netfilter` 和 IP 转发 |
    | `workbook shell --cluster v1.35.6` | 正在运行、可供升级的集群。软件包已按文档的建议锁定版本 |

    可用的版本有 v1.34.0 到 v1.34.9、v1.35.0 到 v1.35.6，以及 v1.36.0 到 v1.36.2。**旧版本只是版本号不同**：所有集群的行为都与 v1.36 一致。
create-a-cluster:
  source: xwwbxo
  linted: ewzyxv
  text: |-
    ## 创建集群

    先在每台机器上做好准备工作，并从 pkgs.k8s.io 安装软件包。然后在 `control-plane` 上运行下面的命令，再到每个工作节点上运行它输出的 `kubeadm join` 命令：

    [[1]]

    如果以后要添加控制平面节点，还要加上 `--control-plane-endpoint cluster-endpoint` 和 `--upload-certs`。对 kubeadm、kubectl 和各组件来说，这个名称是 `control-plane` 的别名。
change-its-configuration:
  source: ei426f
  linted: ca5oyw
  text: |-
    ## 修改集群配置

    升级时会根据 ConfigMap `kubeadm-config` 生成静态 Pod 清单，根据 `kubelet-config` 生成 kubelet 的配置，所以手工修改会丢失。`kubeadm upgrade diff` 能显示清单中的手工修改，但不包括 etcd 的清单。

    `ClusterConfiguration` 可以设置 `extraArgs`、`extraVolumes`、`apiServer.certSANs` 和 `etcd.local.dataDir`。用 `kubeadm init` 的 `upload-config`、`control-plane` 和 `etcd` 阶段让它生效，kubelet 的配置则用 `kubeadm upgrade node phase kubelet-config`。`extraEnvs` 和 `--patches` 没有模拟。
differences-from-real-machines:
  source: 4i7av3
  linted: tm43cg
  text: |-
    ## 与真实机器的区别

    - 节点上的程序无法从终端读取回答，所以 kubeadm 和 apt 提问时会自动回答 `y`。要拒绝，就通过管道传入 `n`。
    - Pod CIDR 必须是 `10.244.0.0/16`，能安装的 Pod 网络只有 Flannel。
    - 在控制平面节点上，root 如果没有自己的 kubeconfig，就使用 `/etc/kubernetes/admin.conf`。
    - 所有集群的证书颁发机构都相同，所以 `kubeadm init` 一完成，笔记本电脑上的 kubeconfig 就能使用。
    - 新增的控制平面节点会增加一个有投票权的 etcd 成员，但客户端只会访问第一个 API 服务器。
    - 对于 CoreDNS 和 kube-proxy，`kubeadm upgrade` 只替换镜像；它也不会备份 etcd。
    - 交换文件可以使用，但内存不会真的换出。只有 kubelet 和 kubeadm 会受它影响。
