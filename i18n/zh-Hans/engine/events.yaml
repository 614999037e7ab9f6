ApiServerReady:
  source: d9p9ry
  linted: r52b0v
  text: API 服务器已从 etcd 加载状态，开始处理请求。
AutoscalerLooked:
  source: v5zbis
  linted: jdczsq
  text: '{actor} 评估了 {object}：目标现有 {current} 个副本，期望 {desired} 个。'
CertificateSigned:
  source: i8axk2
  linted: viu6b6
  text: '{actor} 签发了 {object}。'
RequestCleaned:
  source: 5w2zs0
  linted: 38ut5i
  text: '{actor} 删除了已过期的 {object}。'
CommandEnded:
  source: cinjl4
  linted: lrpcff
  text: 命令“{line}”已结束，退出码为 {exitCode}。
ContainerDisturbed:
  source: caz0m6
  linted: vk3lhg
  text: 向 {pod} 注入故障：{change}。
ContainerExited:
  source: rzz4uy
  linted: 3je592
  text: '{actor}：容器 {container} 已退出，退出码为 {exitCode}。'
ContainerStarted:
  source: m17uic
  linted: fv8bt0
  text: '{actor}：容器 {container} 已启动。'
CniCalled:
  source: bxtfcj
  linted: ec8zog
  text: '{actor} 为 {object} 调用网络 {network} 的 CNI 插件 {plugin}：{command} {interface}，地址为 {ip}（沙箱 {sandbox}）。'
CriCalled:
  source: egezao
  linted: ks0byp
  text: '{actor} 处理 CRI 调用 {call}：{subject}。'
CronJobDue:
  source: 4dt8z7
  linted: misnfk
  text: '{actor}：{object} 到了计划的运行时间。'
DaemonPodsPlanned:
  source: vwny0s
  linted: fomtja
  text: '{actor} 调谐 {object}：需创建 {create} 个 Pod，删除 {remove} 个。'
DependentsOrphaned:
  source: gliiou
  linted: ztmbpc
  text: '{actor} 把 {object} 的 {count} 个附属对象变为孤儿对象。'
EndpointsWritten:
  source: j9ub3c
  linted: 9urvre
  text: '{actor} 为 Service {service} 写入 {object}：{all} 个地址中有 {ready} 个就绪。'
EtcdAsksForVotes:
  source: rzwxkz
  linted: af509v
  text: '{member} 没有收到领导者的心跳，为任期 {term} 的下一任期发起预投票。'
EtcdFatal:
  source: 2fdwc3
  linted: rlomop
  text: '{actor} 因致命错误退出：{error}'
EtcdJoined:
  source: ncmum2
  linted: kvr44q
  text: '{member} 已加入 etcd 集群。'
EtcdLeads:
  source: tw92l7
  linted: rsbcuo
  text: '{member} 成为任期 {term} 的 etcd 领导者。'
EtcdStandsForElection:
  source: nlk14q
  linted: 1m4jjd
  text: '{member} 成为任期 {term} 的候选者。'
EtcdSteppedDown:
  source: xsuzip
  linted: 5kb05t
  text: '{member} 在任期 {term} 卸任领导者。'
EvictionRefused:
  source: 4p0tf7
  linted: w71lvf
  text: '{actor} 驱逐 {object} 的请求被拒绝：{message}'
GroupGrows:
  source: 7sh4s0
  linted: i3ef3e
  text: '{actor} 把 {object} 从 {from} 扩容到 {to}：新节点能容纳 {pods} 个无法调度的 Pod。'
JobExpired:
  source: apz3vs
  linted: eijqn4
  text: '{actor} 删除 {object}：已超过它的 ttlSecondsAfterFinished。'
JobNeedsPods:
  source: n6dnam
  linted: zq02y4
  text: '{actor}：{object} 还需要 {count} 个 Pod。'
MachineBooted:
  source: 1e0iqy
  linted: zajoq5
  text: '{object} 对应的机器已开机，kubelet 正在启动。'
MachineOrdered:
  source: 7zaism
  linted: xvh5v0
  text: 已为 {object} 创建机器，开机需要 {seconds} 秒。
MachineReturned:
  source: mtvsec
  linted: 89varf
  text: '{object} 对应的机器已移除。'
MachinesWanted:
  source: o1pgm7
  linted: 43ml6d
  text: '{actor}：{object} 还需要 {count} 台机器。'
NamespaceFinalized:
  source: 1azgi5
  linted: n0hhvx
  text: '{actor}：{object} 已清空，可以移除。'
NodeNeeded budget:
  source: c4b9vj
  linted: ltkv5u
  text: '{actor} 保留 {object}，因为 PodDisruptionBudget {budget} 不允许驱逐 Pod {pod}。'
NodeNeeded local-storage:
  source: h6talg
  linted: sigdjy
  text: '{actor} 保留 {object}，因为 Pod {pod} 使用了本地存储。'
NodeNeeded no-controller:
  source: qfd6kd
  linted: j5x5la
  text: '{actor} 保留 {object}，因为 Pod {pod} 没有控制器来重建它。'
NodeNeeded no-room:
  source: 8dyrh5
  linted: i3j0ip
  text: '{actor} 保留 {object}，因为其他节点都容纳不了 Pod {pod}。'
NodeNeeded not-ready:
  source: 2viuh5
  linted: tkf70y
  text: '{actor} 保留 {object}，因为它未就绪。'
NodeNeeded not-safe-to-evict:
  source: axfe60
  linted: 2fuynz
  text: '{actor} 保留 {object}，因为 Pod {pod} 的注解表明它不能安全驱逐。'
NodeNeeded scale-down-disabled:
  source: s05nqe
  linted: y8553q
  text: '{actor} 保留 {object}，因为有注解禁止对它缩容。'
NodeNeeded system-pod:
  source: emtv26
  linted: w3uak5
  text: '{actor} 保留 {object}，因为系统 Pod {pod} 没有 PodDisruptionBudget。'
NodeNeeded utilized:
  source: et2s74
  linted: w069zc
  text: '{actor} 保留 {object}，因为 Pod 申请了它 {percent}% 的 CPU 或内存。'
NodeSilent:
  source: 1c3yeq
  linted: 8ypk7y
  text: '{actor} 已有 {sinceMillis}没有收到 {object} 的心跳。'
NodeTainted:
  source: g1y6ew
  linted: frq0z4
  text: '{actor} 把 {object} 的污点设为 [{taints}]。'
NodeUnneeded:
  source: 0ct9b0
  linted: 7qm2k3
  text: '{actor} 可以移除 {object}，因为 Pod 申请的 CPU 和内存都不超过它的 {percent}%，而且其他节点能容纳必须迁走的 Pod（{pods}）。'
EtcdV2Requested:
  source: prqzco
  linted: ip9dud
  text: etcdctl 只支持第 3 版 API，因此忽略 ETCDCTL_API=2。
NamespacesCreated:
  source: ig9e9y
  linted: a1ydgn
  text: '{actor}：一个进程获得了新的命名空间：{types}。'
PrivateKeyReceived:
  source: 8o72p8
  linted: rxj8wk
  text: '{actor}：一个私钥传到了节点上。'
ProgramStopped:
  source: z4ed8z
  linted: xuj8pj
  text: '{file} 达到模拟器的上限，已被终止。'
NotSimulated:
  source: t92vzn
  linted: 693by4
  text: '{actor}：{message}'
PacketDropped:
  source: yq5wu6
  linted: rsvr52
  text: 从 {from} 发往 {to} 端口 {port}（{protocol}）的数据包被丢弃：{policies} 限制了 {object} 的 {direction} 流量，且没有规则放行。
ManifestRefused:
  source: emtofs
  linted: 0fjmjw
  text: '{actor} 无法使用 {file}：{message}'
DatabaseAcknowledged:
  source: ypd26k
  linted: jr8xag
  text: '{actor} 确认了 {database} 截至 {write} 的写入。'
DatabasePromoted:
  source: hbyc8j
  linted: 4npwtb
  text: '{actor} 成为 {database} 的主库，它最新的写入是 {write}。'
ObjectAdopted:
  source: vsaf4e
  linted: jplpwh
  text: '{actor}：{owner} 接管 {name}。'
ObjectCreated:
  source: aht4u6
  linted: qqw22v
  text: '{user}：创建了 {object}。'
ObjectDeleted:
  source: kg012x
  linted: lyx4dj
  text: '{user}：删除了 {object}。'
ObjectReleased:
  source: i72zar
  linted: 4ew6h2
  text: '{actor}：{owner} 释放 {name}。'
ObjectUpdated:
  source: 9r5nyf
  linted: b86g5o
  text: '{user}：更新了 {object}（{verb}）。'
ObjectUpdated delete:
  source: 05u2dh
  linted: ohl0cc
  text: '{user}：请求删除 {object}。'
OutsideHostChanged:
  source: j8way7
  linted: 6bym6l
  text: '{actor} 的状态变为 {condition}。'
OwnerGone:
  source: khgme2
  linted: wjzhqz
  text: '{actor}：{object} 的属主已不存在（{owners}）。'
AddressRefused:
  source: 7uxba5
  linted: ig2hk6
  text: 内核拒绝把组播地址 {address} 配给 {device}。
MaskDerived:
  source: fl4qvv
  linted: bvcygy
  text: '{device} 获得地址 {address}，前缀长度 {prefixLength} 由地址类别决定。'
PacketPassed:
  source: 7nwxv8
  linted: dksg0j
  text: '{at}，{device} {step}：{packet}：{decision}。'
PluginCalled:
  source: a9ta8f
  linted: d941be
  text: '{caller} 为 {object} 调用插件 {plugin}：{verb}。'
PodAssumed:
  source: qdfomz
  linted: 1aqnud
  text: '{actor} 为 {object} 选择了 {node}。'
PodCollected:
  source: w05xvc
  linted: apfu98
  text: 没有 kubelet 会清理 {object}，于是 {actor} 将它回收。
PodDescheduled anti-affinity:
  source: e5kmm3
  linted: mirftw
  text: '{actor}（{plugin}）驱逐 {object}，因为它的反亲和性匹配到了 Pod {other}。'
PodDescheduled duplicates:
  source: 2lld4r
  linted: dlp1u3
  text: '{actor}（{plugin}）驱逐 {object}，因为 {node} 上运行着 {pods} 个属主相同的 Pod，而均分应为 {share} 个。'
PodDescheduled lifetime:
  source: n2auhq
  linted: 7zvx6m
  text: '{actor}（{plugin}）驱逐 {object}，因为它已存在 {seconds} 秒。'
PodDescheduled node-affinity:
  source: qxj6tx
  linted: z4ryy3
  text: '{actor}（{plugin}）驱逐 {object}，因为 {node} 不再满足它的节点亲和性。'
PodDescheduled overutilized:
  source: 3l7166
  linted: npqrwd
  text: '{actor}（{plugin}）驱逐 {object}，因为 {node} 的利用率高于目标值，而其他节点利用率偏低。'
PodDescheduled restarts:
  source: kqa2en
  linted: n82eks
  text: '{actor}（{plugin}）驱逐 {object}，因为它已重启 {restarts} 次。'
PodDescheduled skew:
  source: b10lhf
  linted: 355ys7
  text: '{actor}（{plugin}）驱逐 {object}，因为 {key}={fullest} 有 {many} 个匹配的 Pod，而 {key}={emptiest} 有 {few} 个。'
PodDescheduled taint:
  source: g6n4k9
  linted: 6fajow
  text: '{actor}（{plugin}）驱逐 {object}，因为它不容忍 {node} 的污点 {taint}。'
PodDescheduled underutilized:
  source: 5pfbci
  linted: xgrs7g
  text: '{actor}（{plugin}）驱逐 {object}，因为 {node} 的利用率偏低。'
PodOutdated:
  source: sw0fqz
  linted: az057o
  text: '{actor} 替换 {object}：它属于旧的修订版本。'
PodUnschedulable:
  source: 2hq2fm
  linted: ia2uhl
  text: '{actor} 没有为 {object} 找到节点：{message}'
PolicyRefused:
  source: rhcu7b
  linted: tuqbg5
  text: '{actor} 无法使用自己的策略：{message}'
ProbeResultChanged:
  source: e0j2g9
  linted: ejcad2
  text: '{actor}：{object} 的 {probe} 探针结果变为 {result}。'
ProcessKilled:
  source: ka3r58
  linted: k6qglc
  text: '{actor} 被杀死。'
ProcessPaused:
  source: boc5j6
  linted: 5lo340
  text: '{actor} 被冻结。'
ProcessResumed:
  source: 3pzs6r
  linted: wmtaei
  text: '{actor} 已恢复运行。'
ProcessStarted:
  source: xuxnib
  linted: l4h8s7
  text: '{actor} 已重启。'
KubeletConfigUpgraded:
  source: d62org
  linted: 7e47x6
  text: kubeadm {version} 升级了 {node} 上 kubelet 的配置。
ProcessStopped:
  source: pquqr4
  linted: 4eb4ss
  text: '{actor} 已停止。'
ProcessFailed:
  source: bogorw
  linted: yuiq3a
  text: '{actor} 刚启动就退出了。'
NameAsked:
  source: ahc0on
  linted: vr93om
  text: '{actor} 收到对 {name} 的查询（{type}）。'
ProxyRulesSynced:
  source: 53s9su
  linted: scctsx
  text: '{actor} 同步了规则。'
RequestFailed:
  source: 38miml
  linted: a4xefv
  text: 用户请求失败：{result}。
RequestServed:
  source: 91gyqv
  linted: uftnel
  text: 用户请求恢复正常。
ResourcesOutdated above-bound:
  source: twtm2v
  linted: edwa7k
  text: '{actor} 更新 {object}，因为容器 {container} 的 {resource} 请求值高于上界 {bound}。'
ResourcesOutdated below-bound:
  source: 0eavz6
  linted: 84ilb6
  text: '{actor} 更新 {object}，因为容器 {container} 的 {resource} 请求值低于下界 {bound}。'
ResourcesOutdated long-lived:
  source: 0lbp09
  linted: l4fhdg
  text: '{actor} 更新 {object}，因为它已运行超过 12 小时，且资源请求与推荐值相差 {percent}%。'
ResourcesOutdated quick-oom:
  source: 3ivmaq
  linted: 6uft4o
  text: '{actor} 更新 {object}，因为它启动不久就耗尽了内存。'
ResourcesRecommended:
  source: 8ayplz
  linted: 3ruexg
  text: '{actor} 为 {object} 给出推荐值：{recommendation}。'
ReplicaSetScaled:
  source: 054q34
  linted: yesrjp
  text: '{actor} 把 {object} 的 ReplicaSet {set} 从 {from} 个副本调整到 {to} 个。'
ServiceAccountCreated:
  source: 96468s
  linted: fgvuwn
  text: '{actor} 创建 {object}。'
SchedulerPluginFailed:
  source: qv5het
  linted: h15yao
  text: '{actor} 无法调度 {object}：{message}'
SignalSent:
  source: nl9p3g
  linted: ojxv7p
  text: '{actor} 向容器 {container} 发送了 {signal}。'
SyncFailed:
  source: jji3ib
  linted: 6prf8e
  text: '{actor} 调谐 {key} 失败，稍后重试：{why}'
TaintNotTolerated:
  source: 34q7ny
  linted: 01iusf
  text: '{actor} 驱逐 {object}：它不容忍所在节点的某个污点。'
TargetScaled:
  source: w0sxx7
  linted: zhi4m3
  text: '{actor} 把 {object} 的伸缩目标从 {from} 个副本调整到 {to} 个。'
TooFewPods:
  source: 7hk52w
  linted: x8rf8p
  text: '{actor} 发现 {object} 的 Pod 不够：还缺 {missing} 个。'
TooManyPods:
  source: 5we5jg
  linted: em7q37
  text: '{actor} 发现 {object} 的 Pod 过多：需删除 {extra} 个。'
VolumePhase:
  source: 9d1494
  linted: 4f5zoa
  text: '{actor} 把 {object} 设为 {phase}。'
SandboxRequested:
  source: 0ucw8d
  linted: pcq567
  text: '{actor} 请求运行时为 {object} 创建沙箱。'
CniCalledBriefly:
  source: mjaumv
  linted: yvo1di
  text: '{actor} 为 {object} 调用网络 {network} 的 CNI 插件 {plugin}：{command} {interface}，地址为 {ip}。'
event:
  source: t92vzn
  linted: 693by4
  text: '{actor}：{message}'
eventAbout:
  source: 59wmiw
  linted: 3u481v
  text: '{actor}，{object}：{message}'
inNamespace:
  source: hoyhu5
  linted: b1cere
  text: '{namespace} 中的 {kind} {name}'
onHost:
  source: dj1b67
  linted: irj0yv
  text: '{host} 上的 {name}'
probe liveness:
  source: m0cpp5
  linted: xxwc2x
  text: 存活
probe readiness:
  source: s2ym49
  linted: eyyqgq
  text: 就绪
probe startup:
  source: j5qte7
  linted: sec4bh
  text: 启动
result success:
  source: u3zh9x
  linted: 9fkf39
  text: 成功
result failure:
  source: ahyv9n
  linted: k7wrz2
  text: 失败
direction ingress:
  source: mdqmf7
  linted: 3it2tk
  text: 入站
direction egress:
  source: x1n1u9
  linted: 1wwfv0
  text: 出站
seconds:
  source: lh74v2
  linted: u3p1j2
  text: '{seconds} 秒'
you:
  source: mxilqw
  linted: eots9v
  text: 你
theNode:
  source: u4uv10
  linted: lovk8n
  text: 节点
podContainer:
  source: nswjgu
  linted: 74yxc0
  text: '{pod}，容器 {container}'
podContainerImage:
  source: 09je59
  linted: b1jz16
  text: '{pod}，容器 {container}，{image}'
