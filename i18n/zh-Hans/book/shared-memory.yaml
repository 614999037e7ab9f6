meta.description:
  source: ka1cdl
  linted: s11mld
  text: 本附录已并入容器一章。
(top):
  source: icwc4b
  linted: ud60mc
  text: 共享内存和 IPC 命名空间，现在见[容器](./containers.mdx#namespaces-what-a-process-sees)一章。
