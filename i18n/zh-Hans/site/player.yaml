play:
  source: 2f9s86
  linted: r7rn7y
  text: 播放
pause:
  source: 7op0gv
  linted: d8de6v
  text: 暂停
position:
  source: p8sdcd
  linted: ml8j6w
  text: 播放进度
