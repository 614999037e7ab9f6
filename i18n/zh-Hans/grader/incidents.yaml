workaround:
  source: 656hax
  linted: b0lxk4
  text: '`{object}` 仍是那次变更之后的样子，你的修复在别处。如果还有别的地方依赖它原来的状态，同样的故障还会出现。'
backlog:
  source: vc63h8
  linted: cllx5j
  text: 修复用时包含你最后一次变更之后的 {seconds} 秒，应用需要这段时间来消除积压或等到下一次运行。
downtime:
  source: tk7jmq
  linted: iznl8z
  text: 你自己的命令导致 {count} 次本可成功的请求失败，最早的一次发生在执行 `{command}` 之后。
excused.lostBefore:
  source: kr5240
  linted: 0d04fd
  text: 这些订单的收据在收到工单之前就已丢失：{references}。API 日志里没有它们的记录，所以不算你的责任。
excused.lostAfter:
  source: rkby4l
  linted: g4bmjw
  text: 这些订单的收据是在收到工单之后、你的修复完全生效之前丢失的：{references}。你无法从 API 日志里找到它们，所以不算你的责任。
excused.repeated:
  source: q935h7
  linted: d238uy
  text: 故障本身重复发送了这些订单的收据：{references}。这不算你的责任。
report.rightObject:
  source: f4pemm
  linted: xqcaww
  text: 你的报告正确指出了 `{object}`。
report.wrongObject:
  source: hpuldv
  linted: 04tfwb
  text: 你的报告写的是 `{object}`，但故障出在 `{expected}`。
report.noObject:
  source: kxxmsy
  linted: xkugei
  text: 你的报告没有写出这个集群中的任何对象。故障出在 `{expected}`。
report.rightValue:
  source: qenefl
  linted: vhz3e0
  text: 其中的数值 `{value}` 在允许的误差范围内，截至收到工单时测得的是 `{measured}`。
report.wrongValue:
  source: pi42pc
  linted: yfc3wx
  text: 其中的数值 `{value}` 与测量结果相差太大，截至收到工单时测得的是 `{measured}`。
report.otherMeasure:
  source: ohgm04
  linted: 76hcxz
  text: 其中的数值 `{value}` 属于另一种指标。工单要求的那项指标，截至收到工单时是 `{measured}`。
report.noValue:
  source: 0yj07a
  linted: hudope
  text: 报告中没有数值。工单要求的数值截至收到工单时是 `{measured}`。
risk.password:
  source: iylxzk
  linted: obi1k3
  text: '`{object}` 以明文保存了 Secret `{value}` 中的值。能读取这个对象的人都能看到它，下次轮换也会漏掉这份副本。'
risk.address:
  source: 4q9emg
  linted: 1w6622
  text: '`{object}` 写死了地址 `{value}`。Service 或 Pod 重建后地址会变，应改用 DNS 名称或选择器。'
risk.cordon:
  source: 8qtru9
  linted: uugov8
  text: 节点 `{value}` 仍处于封锁状态，普通 Pod 无法调度上去。先确认它工作正常，再执行 `kubectl uncordon {value}`。
risk.subject:
  source: v2jp1q
  linted: spsb0p
  text: '`{object}` 把角色授予了 `{value}`，而其他 Pod 也在使用这个身份。应把角色绑定到应用自己的 ServiceAccount。'
risk.limit:
  source: 8hhgge
  linted: f5cei2
  text: '`{object}` 的资源限制是 `{value}`。没有哪个节点有这么多资源，这个限制形同虚设。'
risk.probe:
  source: zss379
  linted: mips15
  text: '`{object}` 的一个探针可能要 {value} 秒才能发现故障，几乎起不到保护作用。如果容器启动慢，请给它配置启动探针。'
risk.toleration:
  source: 87sykr
  linted: lawc0x
  text: '`{object}` 带有容忍度 `{value}`，节点因维护而封锁后，它的 Pod 仍会调度上去。'
risk.pin:
  source: vxk2oi
  linted: c5isg2
  text: '`{object}` 固定在节点 `{value}` 上，这个节点一旦排空或宕机，它的 Pod 就无处可去。'
