meta.description:
  source: neh12i
  linted: bon1uv
  text: 本章已并入同节点 Pod 通信一章的开头。
(top):
  source: o48wlg
  linted: jvhq4k
  text: 网络模型的规则已移到[同节点 Pod 通信](./pod-to-pod-same-node.mdx)的开头。
