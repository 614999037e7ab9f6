meta.description:
  source: x38v3u
  linted: cra3pj
  text: 本附录已并入多团队共用集群的附录。
(top):
  source: leraww
  linted: ml4cps
  text: 八种边界现在列在[网络隔离](./isolation.mdx#eight-boundaries)一章，如何取舍见[多团队共用集群](./tenancy.mdx#choose-the-boundary)。
