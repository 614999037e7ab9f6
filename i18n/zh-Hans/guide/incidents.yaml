meta.description:
  source: d4zwne
  linted: 3qsawh
  text: 用自动生成的故障演练练习排障：从一张工单开始，以一份复盘报告结束。
(top):
  source: hhgliv
  linted: ent0b4
  text: |-
    # 故障演练

    每次故障演练都会给你一个出了故障的应用，以及一张只描述现象的工单。换一个随机种子，名称就会不同，故障原因通常也不同。

    | 难度 | 内容 |
    | --- | --- |
    | 1 | 一个原因 |
    | 2 | 一个原因，外加两处无害的变更 |
    | 3 | 两个原因，外加一处无害的变更 |

    修复方法不限，只要服务恢复正常，Pod 替换后依然正常，而且数据和防护措施都还在，就算通过。随后的复盘报告会给出从变更到首个请求失败的时间线、最短诊断路径，以及建议阅读的章节。
in-the-browser:
  source: q406p0
  linted: wi7nkc
  text: |-
    ## 在浏览器中演练

    在[故障演练页面](/incidents/)选择难度。你可以把故障原因限定在读过的章节内，但“今日演练”除外，它对所有人都一样。

    - 图中每根竖条代表一次用户请求，每十秒一次。最后一条命令执行三分钟后，集群时钟会暂停，执行下一条命令时再继续。
    - 集群视图和事件日志可能透露原因，所以放在“**提示**”中。
    - 如果你放弃了，同一个原因会以新演练的形式出现在[复习](/review/)中。
    - 在复盘报告中点击某条命令旁的“**回退**”，会丢弃这条命令及其后的所有命令，方便你换一种方法修复。
    - 你的作答连同编辑器中打开的文本都保存在浏览器中，也会包含在[进度页面](/progress/)导出的文件里。“**复制链接**”只分享演练本身，不含你的作答。
on-the-command-line:
  source: dkbi61
  linted: 6nkcp6
  text: |-
    ## 在命令行中演练

    [[1]]

    shell 会把每条命令追加到 `commands.sh`，下次打开时从那里继续。删除该文件中的行，就能撤销对应的命令。评分通过后会输出复盘报告。

    要分享演练，把 ID 告诉对方即可：`workbook start incident/CODE DIR` 会生成同一个演练。如果版本更新增加了故障原因，同一个随机种子可能会选出不同的演练。
in-an-assignment:
  source: c06qn3
  linted: fqyv73
  text: |-
    ## 在作业中使用

    `incident/level-N` 向[作业](teach-a-class.md)中添加一个故障演练，`incident/level-NxCOUNT` 则最多可以添加九个：

    [[1]]

    加上 `--seed-per-learner` 后，[每位学员拿到的演练各不相同](teach-a-class.md#give-each-learner-different-work)。学员用 `workbook shell DIR --learner NAME` 查看自己的工单。

    解法就在软件包里：`workbook start incident/CODE DIR --solution` 能写出任何演练的修复命令，学员自己的那个也不例外，即使用了 `--hide-answers` 也一样。所以故障演练只适合练习，不能当作防作弊的考试。
