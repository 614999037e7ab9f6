added:
  source: ff0kk9
  linted: m9ebpx
  text: 这创建了题目没有要求的对象：{subject}。
by-chance:
  source: y6fahh
  linted: riij7s
  text: 输出只是碰巧正确。集群里的数据稍有不同，结果就不对了。
bypassed:
  source: 3ihh0r
  linted: fciyjl
  text: 这删除或替换了必须保留的 `{subject}`。
error:
  source: kafpa0
  linted: m11g3s
  text: 执行时出错了。
incomplete:
  source: pv0vk7
  linted: rwchbv
  text: 命令不完整，请检查引号和括号。
interactive:
  source: 4efuif
  linted: fajb9y
  text: 这会打开 shell 或编辑器。请用一行命令完成整件事。
not-shown:
  source: 1x9313
  linted: asdwon
  text: 命令执行了，但输出里没有题目要的内容。
not-simulated:
  source: vx93po
  linted: 9xpuv7
  text: 以下内容未模拟，因此无法评判：{subject}。请换一种做法。
out-of-scope:
  source: 6vjw7t
  linted: dppp39
  text: 这改动了必须保持原样的内容：{subject}。
over-privileged:
  source: 0n8sjj
  linted: e5ancq
  text: 这加上了 `{subject}`，会带来对节点或整个集群的访问权限。答题不需要这种权限。
own-output:
  source: bpja1z
  linted: 8plq15
  text: 这些输出来自你自己的文本或文件。请向集群查询。
partly:
  source: 5amygg
  linted: 8y3fvi
  text: 这还没有满足题目的全部要求。
too-far:
  source: xrsvdq
  linted: gr23e5
  text: 目的达到了，但超出了题目允许的范围。
too-long:
  source: m7euhj
  linted: y7kf1z
  text: 答案太长，无法评判。
too-much:
  source: mmmqan
  linted: fkyz0o
  text: 输出超出了题目的要求，请缩小范围。
unchanged:
  source: rov8ac
  linted: xo15ik
  text: 文件还没有改动。
unhealthy:
  source: q3zibp
  linted: njpnun
  text: 使用这个文件，Pod `{subject}` 无法一直保持运行和就绪。
unmet:
  source: eiepcm
  linted: s6a6nw
  text: 执行了，但结果不是题目要求的。
wrong-path:
  source: cnrzo9
  linted: czpsug
  text: 这没有发出题目要求的请求。检查命令在哪里运行，又连接到哪里。
