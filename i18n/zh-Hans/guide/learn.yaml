meta.description:
  source: n1w5bm
  linted: sq63me
  text: 在浏览器或你自己的编辑器中闯过最初几关。
(top):
  source: b1o4fx
  linted: 83ot7d
  text: |-
    # 开始学习

    本书在模拟集群上讲解 Kubernetes，所以你不需要真实集群。一个**关卡**用几分钟讲清一个概念，同一主题的一串关卡组成一个**闯关系列**。**实验**则是独立的任务，用时更长。两者都能自动评分。
in-the-browser:
  source: o88nmd
  linted: jeqwby
  text: |-
    ## 在浏览器中

    要自己运行网站，请在克隆的仓库中执行 `npm start`，然后打开 `http://localhost:3000`。

    - 如果你刚接触 Kubernetes，请从[第一章](../book/first-steps.mdx)读起。点击“**运行**”会打开一个集群，并把命令输入其中。
    - 如果已有基础，就在[地图](/progress/)上的九个主题中选一个，边读这一章边闯关，最后还有一道附参考答案的面试题。
    - 要发布自己的应用，就看[你自己的服务](../book/capstone.mdx)。

    正文之外的内容都在[练习](/practice/)页面：可以闯关、自测，也可以自由探索。

    你的作答只保存在这个浏览器中，所以请定期[导出](progress.md)。如果网址是教师给你的，从首页就能进入你的作业，在那里[用一个文件交上](progress.md#hand-in)全部作答。
in-a-terminal:
  source: mht957
  linted: zyt4qg
  text: |-
    ## 在终端中

    在克隆的仓库中[安装命令](install.md)，然后开始闯关：

    [[1]]

    这会把该主题的关卡和测验写入 `my-answer`。屏幕上会显示任务，并指出要改的文件和行号。每保存一次这个文件，关卡就重新评分，并告诉你发生了什么。最后一行列出了可用的按键，例如按 `h` 看提示。撤销和重置都会把你的答案留在 `.workbook/resets` 中。

    有些关卡会打开模拟的 shell，把你的命令记录为答案。`undo` 可以撤销一条命令。

    进度就保存在文件里：`workbook play` 会据此继续，`workbook ci my-answer` 则会添加评分器和工作流，为每次推送评分。下面的命令分别输出第一个未完成的任务、一条提示和你的进度：

    [[2]]

    通过第一关后，列表的开头是这样的：

    [[3]]

    关卡之后是面试题和测验。
saving-in-a-shell:
  source: kfpr9j
  linted: 7j4fdm
  text: |-
    ## 在 shell 中保存

    `workbook shell DIR` 会打开实验、项目、故障演练或试卷的集群，并提交你已有的答案。退出时，它会询问是否保存你的命令或你编辑过的文件。从管道读取时不保存任何内容，加上 `--save` 则每条命令结束后都会保存。shell 按真实时间运行，所以 `sleep 60` 要等一分钟，除非加上 `--speed 20`。

    如果终端提前关闭，答案保持原样，下次运行 `workbook shell DIR` 或 `workbook play` 时会询问是否保存这些修改。
