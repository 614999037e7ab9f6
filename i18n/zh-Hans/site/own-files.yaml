zipIncomplete:
  source: nfgoml
  linted: cjh99b
  text: 不完整，或者不是 zip 文件
zipTooManyEntries:
  source: od5yuh
  linted: muk7n2
  text: 条目超过 {max} 个
zipDamaged:
  source: d0cbll
  linted: c9d7ep
  text: 在 zip 文件中已损坏
zipEncrypted:
  source: 8mg5f4
  linted: 8us0vl
  text: 有密码保护
zipMethod:
  source: m0jnb7
  linted: zlbvw7
  text: 使用了压缩方法 {method}。请用解压后的内容替换这个 zip 文件
leadsOutside:
  source: moxtd3
  linted: 2hgpbt
  text: 其中的条目“{name}”指向压缩包之外
tooManyFiles:
  source: 9o4vus
  linted: y8o5qp
  text: 包含的文件和目录超过 {max} 个。请只选择存放清单或 chart 的目录
tooLarge:
  source: abq5fb
  linted: gi75ul
  text: 包含的文件超过 {max} MiB。请只选择存放清单或 chart 的目录
fileTooLarge:
  source: anluwv
  linted: 6p1pr0
  text: 大于 {max} MiB
tooDeep:
  source: qs3fqj
  linted: le1hws
  text: 所在目录的嵌套超过了 {max} 层
notTar:
  source: fx96lm
  linted: v8t91c
  text: 已损坏，或者不是 tar 压缩包
skipped.ignored:
  source: 8c2xk9
  linted: a6g8a0
  text: 已跳过 {path}：它不是应用的一部分
skipped.link:
  source: iizff1
  linted: j75e0m
  text: 已跳过 {path}：它是一个链接，但没有指向该目录内的文件
skipped.archivedLink:
  source: xorkf4
  linted: sqt3xx
  text: 已跳过 {path}：它是压缩包中的链接
skipped.special:
  source: hk4x0t
  linted: x33jm7
  text: 已跳过 {path}：它不是普通文件
skipped.unreadable:
  source: n80scb
  linted: ead28d
  text: 已跳过 {path}：无法读取
moreSkipped:
  source: 15kyux
  linted: o250y7
  text: 还跳过了 {count} 项
refused:
  source: dua51q
  linted: eo6x8d
  text: 没有打开任何文件：{path} {cause}。
refusedAll:
  source: f25bxh
  linted: tpizlg
  text: 没有打开任何文件：所选内容{cause}。
notLoaded:
  source: 5jhhxy
  linted: lfwkbf
  text: 脚本加载失败，没有打开任何文件。请检查网络连接后重试。
