meta.description:
  source: hvfzel
  linted: 8ayvwe
  text: 编写并发布作业，为每次推送评分，看看谁卡住了。
(top):
  source: zgui0y
  linted: 318ijf
  text: |-
    # 用于教学

    一份作业用一个文件来定义。由它可以生成一个供学员作答的网站，以及一个为他们交来的作业评分的仓库。你需要 Node.js 26 或更高版本和[本书的命令](install.md)，不需要服务器或账号。
write-the-assignment:
  source: af040k
  linted: yxkfhp
  text: |-
    ## 编写作业

    [[1]]

    第一条命令会复制一份面向应用开发者的两天课程，它带有自己的[实验](first-lab.md)和[测验](write-a-quiz.md)。修改之后，用 `workbook verify --labs onboarding/labs` 测试你的实验，再运行一次第二条命令。`onboarding` 中有你的标准答案和解法，请勿公开。

    [[2]]

    `workbook list` 会列出各个 ID 及所需的分钟数。指定一章，就包含该章页面上要求完成的关卡、实验和题目。`CHAPTER/quiz` 包含一章的全部题目，`interview` 包含所有闯关系列及其测验。`custom/NAME` 是你自己的 `labs/NAME`。`project` 会添加[项目](projects.md)，`incident/probes` 会为每位学员各添加一次该主题的[故障演练](incidents.md)（同时会设置 `seedPerLearner`），`incident/level-NxCOUNT` 最多可添加九次规模更大的演练，`paper/cka`、`paper/ckad` 或 `paper/cks` 会添加一份[模拟试卷](practice-exams.md)，试卷需要在终端中完成。

    **本书的解法是公开的，页面上也会显示标准答案**，所以书中的测验只是练习，任何成绩都不能证明学员是独立完成的。

    作业说明和你的任务都用 Markdown 编写，可以显示各自目录中的 PNG、JPEG、GIF 和 WebP 文件，每个最大 2 MiB。以下字段是可选的：

    - `weights` 折算某一项的分值；指定章、闯关系列、`incident` 或 `paper` 时，折算其中每一项的分值，写在后面的优先。不设置时，每道题 1 分，故障演练 10 分，试卷 100 分。
    - `hideAnswers: true` 让反馈不给出正确答案和试卷的解法，并去掉带题目的实验的最后一条提示。
    - `withKeys: true` 会下发你自己题目的标准答案，否则这些题只有在你评分时才会批改。
    - `seedPerLearner: true` 会[给每位学员不同的题目](#give-each-learner-different-work)。

    `site`、`id` 和 `seed` 等其他字段见 [Schema](lab-reference.md) `workbook.assignment.v1.json`。

    `workbook start ID… --assignment DIR` 只生成下发目录，没有作业定义文件和网站，可用的选项相同。
hand-it-out:
  source: wr09a5
  linted: fvalja
  text: |-
    ## 下发作业

    先用 `workbook read onboarding` 看看学员会看到什么，再发布 `assign` 生成的内容：

    - 把 `onboarding/site` 复制到[静态主机](hosting.md)上 `address` 所指的位置。如果这个地址带有路径，第一次运行 `assign` 时会为这个路径构建整本书。这至少需要五分钟，而且命令必须[从克隆的仓库安装](install.md#from-a-clone)。`SITE_LANGUAGES=en` 会略过中文版。
    - 在下发目录 `onboarding/handout` 中运行 `git init`、`git add -A` 和 `git commit`，再给每位学员一份这个仓库的副本。它自带评分器，以及只需要 Node.js 的 GitHub 和 GitLab 工作流。

    学员在网站上作答，点击“**保存答卷文件**”，再把这一个文件上传到自己的仓库。在终端中，无需安装就能运行 `node workbook.mjs play`。CI 任务的摘要会显示每个部分中哪些已完成、哪些还没完成。没有未完成的练习时，它就显示为绿色，并列出哪些答案还要用你的标准答案来批改。
grade-the-class:
  source: vscl80
  linted: 02ibdb
  text: |-
    ## 为全班评分

    在 `class` 的第一层，为每位学员放一个目录、zip 文件或答卷文件。在 `team.txt` 中按每行 `NAME URL` 的格式列出仓库，再在 Bash 或 Git Bash 中运行下面的命令，就能收取或更新这些仓库，你在其中做的修改会被丢弃：

    [[1]]

    `overview.html` 会显示谁卡在哪个检查项上，以及哪里错的人最多。一个实验尝试三次仍未通过就算卡住；在终端中作答的，只要答案未通过就算。尝试次数和提示的使用情况由学员自行报告。`gradebook.csv` 中有得分和备注，加上 `--subtotals` 还会有各系列的小计。`--reporter feedback=DIR` 会为每位学员写一份反馈。[Canvas 和 Moodle](canvas-and-moodle.md) 另有一页介绍。

    `--locked` 用来指定你的作业、它的下发目录或锁文件。为全班评分只使用这些规则和你的评分器，绝不使用学员手里的副本。没有作业时，作答同一个实验的同级目录会各得一个结果。各个分班要分别评分。

    `--shard I/N` 从第 I 位学员开始，每 N 位中取一位评分，全班最多 5,000 位学员。所有分片的列都相同。kube-workbook 也是一个 GitHub Action，输入参数见它的 `action.yml`。
add-a-roster:
  source: m20y7k
  linted: 9kluh1
  text: |-
    ### 添加学员名单

    用 `--roster FILE` 代替 `--class`，什么都没交的学员也会在成绩册中占一行。名单中的其他列会复制到成绩册中：

    [[1]]

    名单不区分大小写。不在名单上的目录不参与评分，只在警告中列出。成绩册会用单引号防止文本被当作公式执行。
what-counts:
  source: ne2fa6
  linted: ie3qpw
  text: |-
    ### 计分规则

    命令会重放答案，不采信任何保存下来的分数，给出的就是[页面上的得分](progress.md#points-and-your-best-work)。它能读取答卷文件、导出的进度和带有 `workbook.yaml` 的目录，放在 zip 文件中也可以。零散的文件只要文件名对得上某一个实验，也会计分。

    - **实验以最好的作答为准**，最多比较 20 份不同的副本，报告会指出用的是哪一份。
    - **题目以最新的答案为准**。如果答案不同又看不出先后，例如一个在答卷文件中、一个在 `answers.yaml` 中，就都不得分，并附上备注。
    - 未经改动的练习不得分，项目中原样未改的存档点也不得分。项目保存在 `saved/` 中的各组文件也算作副本，但学员自己评分时，只在这两种情况下才会读取它们。
    - 至少达成一个目标之后，遵守实验规则才能得分。跳过加分题，只是拿不到这道题的分数。
    - 无法读取的作答不得分，`answers.yaml` 中的笔误只影响那一个答案。这两种情况都会返回[退出码 2](commands.md#exit-codes)，出现不在作业范围内的目录时也是如此。
    - 达到时间或内存上限的作答，保留此前已得的分数。如果是机器太慢，这一项的得分和总分都会留空。
    - 用到[未模拟的功能](not-simulated.md)的答案也许是正确的，所以会标注出来，供你复核。

    备注会逐一列出未被读取的文件。答卷文件最大 32 MiB。每位学员的 zip 文件最多嵌套四层，解压后最多 256 MiB，内层的 zip 文件则以 128 MiB 为限。
change-a-running-assignment:
  source: q2bquc
  linted: ogv1l2
  text: |-
    ## 修改进行中的作业

    修改作业定义文件或你的实验，再运行一次 `workbook assign onboarding`。它会说明学员会遇到哪些变化，并更新任务、评分器和网站。加上 `--dry-run` 则只说明，不更新。之后重新发布网站和下发目录。

    更新不会改动学员要编辑的文件，所以拉取时不会冲突。新的初始文件和题目放在 `.updates` 中，README 里有链接；旧的初始文件仍然算作未经改动。检查项的改动适用于所有作答，所以页面会重新检查此前已通过的练习。要修改一道题的选项或事实，请给它一个新的 ID。

    如果下发目录还没有对应的作业定义文件，可以用 `workbook assign NEW_DIR --from HANDOUT` 生成。kube-workbook 自身的更新见[兼容性](compatibility.md)。
give-each-learner-different-work:
  source: cf6lic
  linted: djxg7j
  text: |-
    ## 给每位学员不同的题目

    设置 `seedPerLearner` 后，故障演练、试卷和故障发生的时机都取决于名字。页面会询问一次名字，`workbook shell` 则用 `--learner NAME` 指定。要让学员用名单上有的名字，比如登录名。

    名字会随作答一起记录。名字不属于该学员、多人用了同一套抽题结果，或者记录被改过，评分时都会指出。没有记录时，评分会逐个尝试名单中该学员那一行的名字，你也可以在相应的 `workbook.yaml` 中写上 `learner: NAME`。工作流在没有记录时使用变量 `WORKBOOK_LEARNER`，没有这个变量就用仓库名或仓库所有者的名字。

    要用学员看不到的故障时机测试清单，可以把若干整数写入 `--held-out` 指定的文件，或写入机密变量 `WORKBOOK_HELD_OUT_SEEDS`。报告绝不会输出这些数字，但只要能编辑工作流，就能读到它的机密变量。
