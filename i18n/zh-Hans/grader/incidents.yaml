workaround:
  source: yy02tt
  linted: 0p7t3l
  text: 故障原因还在：`{object}` 仍是那次变更后的样子。你的修复只是绕过了问题，同样的故障还可能出现。
downtime:
  source: tk7jmq
  linted: iznl8z
  text: 你自己的命令导致 {count} 次本可成功的请求失败，最早的一次发生在执行 `{command}` 之后。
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
  source: 4rsen4
  linted: f38q69
  text: 报告中的数值 `{value}` 与实测相符。
report.wrongValue:
  source: dr0fys
  linted: t7v208
  text: 报告中的数值 `{value}` 与工单要求的数值不符，工单到达时它是 `{measured}`。
report.noValue:
  source: 59d78x
  linted: yteoq1
  text: 报告中没有数值。工单要求的数值在工单到达时是 `{measured}`。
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
