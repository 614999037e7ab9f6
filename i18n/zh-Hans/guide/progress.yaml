meta.description:
  source: jx8xs8
  linted: u9lksq
  text: 找到阅读位置，复习测验题，备份学习记录。
(top):
  source: r6obd8
  linted: f3td2i
  text: |-
    # 进度与复习

    [进度页面](/progress/)统计你当前所在部分的练习，并能从上次停下的地方继续。在这里还可以导出或导入学习记录，以及下载本书供离线使用。

    一章的练习包括关卡、测验和实验，“更多练习”下的实验不计入。最后一关之前的关卡都可以跳过，不影响完成这一章。跳过的关卡不计数；在早期版本中完成的章节仍然算作完成。
points-and-your-best-work:
  source: qlxgil
  linted: t6ej2p
  text: |-
    ## 得分与最佳作答

    跳过或答错预测题不影响完成修复，但答对之后才能拿到这道题的分数。

    每个实验都会为你的最佳作答保留一份副本，最多 500,000 个字符。“**重新开始**”或实验更新之后它仍然保留，可以从实验的“**⋯**”菜单恢复。

    下载的实验作答超过下列上限时，`workbook grade` 会拒绝评分；达到任一上限的 80% 时，实验会发出警告：

    | 项目 | 上限 |
    | --- | --- |
    | 命令，包括记录下来的文件修改 | 2,000 条，总计 8 MiB |
    | 单个文件 | 1 MiB，1,000 个 YAML 文档 |
quizzes:
  source: 9axr59
  linted: 20vh3q
  text: |-
    ## 测验

    成绩以首次作答为准，**查看答案**算作答错。输入错误和只查看集群的命令不算一次作答。错题在复习中答对后才会计入，之后再答错也不会扣回。
review-and-cramming:
  source: g09kmz
  linted: 3z5glw
  text: |-
    ## 复习与突击

    一轮[复习](/review/)大约五分钟。错题排在前面，需要输入答案的题排在选择题之前。

    同一页面上的**按章节突击**会把整章的测验过一遍，不改变成绩和题目的复习时间。你也可以用链接指定章节，例如 `/review/?chapters=termination,cni`。
interview-questions:
  source: 6dpfu4
  linted: p9vuyc
  text: |-
    ## 面试题

    [面试题](/questions/)要先口头作答，再对答案。[九个主题](/questions/?subjects)的题目请勾选你讲到的要点，其余每个要点都会变成一道小题加入复习。勾选会立即保存，之后也可以更正。其他题目则标为“**我会**”或“**再练**”。

    要链接到一轮面试题练习，请在 `/review/?interview=` 后面加上 `all`、`subjects`、`common` 或 `missed`。
earlier-work:
  source: 9yhdyy
  linted: f2gg0a
  text: |-
    ## 以往的作答

    如果你做过的实验后来从书中撤下了，学习进度页面会在“**以往的作答**”下显示它的得分、文件、命令和答案，你也可以在那里下载。指向这类实验的链接同样在那里打开。已经完成的章节或闯关系列仍然算作完成。
backups:
  source: rgfq8n
  linted: 35t03m
  text: |-
    ## 备份

    导出的文件包含你的全部学习记录和阅读位置。导入时，文件中的记录会并入浏览器中的记录，所以任何成绩都不会降低。如果同一个实验在两边的文件或命令不同，就采用较新的一份；离开进度页面之前，你还可以改选另一份。

    打开别人的链接不会改动你自己的任何记录。
how-times-are-estimated:
  source: cd9xkd
  linted: b66wo7
  text: |-
    ## 时间是如何估算的

    用时根据内容计算，假定学员初次接触这个主题，并且每一步都动手尝试。一章的用时包括它的练习。各项速度见 `src/cards/estimates.ts`，它们只是假设，没有对学员实际计时。
