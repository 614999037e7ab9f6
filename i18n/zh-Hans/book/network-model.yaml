meta.description:
  source: w8tbl6
  linted: hlk4ha
  text: 本章已并入同节点 Pod 通信一章。
(top):
  source: c4m6aq
  linted: dtrl43
  text: 网络模型的规则现在见[同节点 Pod 通信](./pod-to-pod-same-node.mdx#the-three-rules)。
