serve:
  source: signzw
  linted: dsnqcf
  text: 目标：没有请求失败
kill:
  source: avs7d2
  linted: pciqt5
  text: 目标：首次杀死
pass:
  source: rhqqaa
  linted: 365c0y
  text: 目标：探测成功
survive:
  source: 7pnrli
  linted: qs3490
  text: 目标：不杀容器
by:
  source: lb575t
  linted: 7y9fsb
  text: ≤ {to} 秒
before:
  source: j2qdrc
  linted: jba55n
  text: 前 {to} 秒
from:
  source: xdnmt0
  linted: 0k9b59
  text: '{from} 秒起'
between:
  source: 6gb7kz
  linted: ll54hg
  text: '{from}–{to} 秒'
frozenStart:
  source: ltt5at
  linted: k46cx2
  text: 这次启动卡死
