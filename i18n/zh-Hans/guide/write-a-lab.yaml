(top):
  source: 17n890
  linted: 2xcm89
  text: |-
    # 编写实验

    本页逐个文件地编写一个实验，再介绍如何[把实验加入本书](#add-a-lab-to-the-book)。想从示例入手，请看[你的第一个实验](first-lab.md)。
the-files:
  source: av5gl3
  linted: mabu0q
  text: |-
    ## 实验的文件

    实验的 ID 取自目录名，所以 `labs/shop` 的 ID 是 `custom/shop`。`--labs` 可以指向单个实验的目录，也可以指向包含多个实验的目录。

    | `labs/shop` 中的内容 | 用途 |
    | --- | --- |
    | `task.md` | 先用 `#` 写标题，再用 Markdown 写任务 |
    | `lab.yaml` | 集群及其初始化、故障、预测和检查项 |
    | `text/en.yaml` | 步骤、检查项的标题、失败消息、题目和提示 |
    | `start/` | 学员主目录中的文件，不能有子目录 |
    | `solution/` | 一份正确答案：修改后的文件或 `commands.sh`，有题目时还包括 `answers.yaml` |
    | `cases.yaml` | 其他正确答案和错误答案，用来测试检查项（可选） |

    `workbook new --example NAME` 会复制本书的某个实验，例如 `run-a-pod`（命令）、`write-a-deployment`（清单）或 `fix-a-service`（防护检查项）。如果名称不存在，命令会列出可选的实验。

    `workbook verify --labs labs` 会测试实验；文件有错时，它会给出位置：

    [[1]]
describe-the-situation:
  source: ok1fvg
  linted: noyt6b
  text: |-
    ## 描述场景

    `setUp` 负责搭建学员一开始看到的集群。`answer` 规定学员接下来是输入命令，还是编辑 `editable` 中的文件。如果答案改动了 `mayChange` 中没有列出的已有对象，就不能通过。

    [[1]]

    最后一条准备命令给 Pod 留出启动时间，`durationSeconds` 则给答案留出生效时间。只有[内置镜像](lab-reference.md#images)可以拉取。
write-the-checks:
  source: cd1alw
  linted: stohzs
  text: |-
    ## 编写检查项

    检查项的所有条件都成立，才能得到这一项的分数。学员看到的是第一个不成立的条件所对应的消息。要检查答案的效果，而不是写法；还要确保检查项的每个要求都能从任务中推出。

    [[1]]

    **防护检查项**（guard）在实验未经改动时就能通过，用来拒绝那些绕开任务的答案。初始文件也会提交到集群，所以靠初始文件就能通过的检查项属于防护检查项。至少达成一个目标之后，防护检查项才能得分；除预测题之外的其他检查项都是目标。如果违反某个防护检查项会导致服务中断、数据丢失或暴露，就给它加上 `critical: true`。它不通过时，各项目标都不得分。答案超出 `mayChange` 的范围时，丢分的是 `scope` 检查项。

    任务文本只需写明情境、目标和验证方法，因为页面会在下方列出防护检查项和其他规则。任务中的每个 `sh` 代码块都带有“**运行**”按钮。
ask-for-a-prediction:
  source: nwprgo
  linted: 4bqosg
  text: |-
    ## 让学员预测

    **预测题**（prediction）是一道问题，由引用它的检查项评分，如上面的 `owner`。你可以直接写出它的 `answer`，但更好的做法是在 `runs` 下通过演示观察出答案，这样学员能看到实际发生了什么。

    [[1]]
write-the-texts:
  source: v8mmgo
  linted: 5ybp55
  text: |-
    ## 编写文本

    每条消息要说明预期结果，并给出一条下一步建议。`observed` 由条件自动填入，但预测错误的消息必须自己写明。页面用一句话说明失败：写了 `happened` 就用它，否则根据 `expected` 和 `observed` 生成。

    [[1]]
divide-the-task-into-steps:
  source: oxt6um
  linted: 8v4e85
  text: |-
    ## 把任务分成步骤

    每次提交配置，或执行了有改动的命令，页面都会评分，并显示第一个还有检查项未通过的步骤。没有 `steps` 时，页面先提问，再依次显示各项目标的标题。

    [[1]]

    - 键可以是检查项、题目，或写成 `QUESTION/ROW` 的题目中的一行。多个名称用逗号分隔，每个名称只能用一次。没有列出的题目排在最前，没有列出的目标排在最后。
    - 每步写一两句话，给出这一步需要的所有名称和数字，因为 `task.md` 要点击才能看到。
    - 步骤完成后，会显示其中最后一个检查项的标题；如果是由命令完成的，则显示它的 `proves`。两者都不能泄露后续步骤的答案。

    步骤不影响评分，也不影响命令行的报告。项目的阶段没有 `steps`，要改用带编号的标题来划分 `task.md`，如 `## 2. Name the database`，页面每次显示其中一节。
test-the-checks:
  source: brbe88
  linted: vj1gag
  text: |-
    ## 测试检查项

    先写解法，再写一些应该通过或不应该通过的答案。每个**用例**（case）只需列出与解法不同的地方。

    [[1]]
try-it-and-assign-it:
  source: wlbn8u
  linted: dvs575
  text: |-
    ## 试做并布置实验

    `workbook shell --labs labs --lab custom/shop` 可以打开实验的集群，发放实验的方法见[布置作业](assignments.md)。解法和用例只留在你手里。其余文件会发给学员，供他们自行检查作答，这也意味着他们能看到检查项、提示以及所有直接写出的 `answer`。
write-a-series:
  source: eko3wn
  linted: q1s6kn
  text: |-
    ## 编写闯关系列

    [你的第一个实验](first-lab.md#make-a-level)复制了一个闯关系列，并给它加了一关。在页面中，不用提交配置，关卡的图示就会跟着每次修改变化。在示例的第一关里，`picture` 中的 `drag` 指向控件 `pause`，所以拖动 SIGTERM 就会修改文件：

    [[1]]

    最后一关带有 `finale: true`，没有这些辅助。标题应该点出问题，因为上一关通过后，会用它来预告下一关。[其他字段](lab-reference.md#levels)见参考文档。
change-a-lab-that-is-assigned:
  source: 8etwnt
  linted: 1piiuo
  text: |-
    ## 修改已布置的实验

    锁文件会锁定 `lab.yaml` 和 `start/` 中的文件。任务和文本的措辞可以随意修改；做了其他改动后，必须先接受改动，才能用新版本评分：

    [[1]]

    修改措辞后也要运行这条命令，因为它会更新 `week-1/.labs` 中该实验的拷贝。学员的 `task.md` 和 `hints.md` 仍保持发放时的内容。

    如果学员在页面中做实验，修改检查项时还要提高 `lab.yaml` 中的 `version`。页面按这个版本号保存每个结果，不提高的话，旧的结果会显示为当前的结果。
add-a-lab-to-the-book:
  source: hj3wwn
  linted: niylwe
  text: |-
    ## 向本书添加实验

    以下操作在克隆的仓库中进行，这里的 `workbook` 命令就是 `node src/cli/bin.mjs`。

    1. 先运行 `node src/cli/bin.mjs new labs/chapters/CHAPTER/NAME`，不用理会它输出的 ID。实验的 ID 是 `CHAPTER/NAME`，发布后就不再改变。
       - 如果实验要用命令完成，就加上 `--example run-a-pod`，再删掉其中的 `version` 和 `seed`。
       - 如果具名条件或单个 CEL 表达式满足不了某个检查项的需要，就添加 [`checks.ts`](lab-reference.md#code)。
       - 可编辑的文件也可以放在 `start/chart/` 和 `start/overlays/` 下。
    2. 在 `docs/book` 的某一章中，把 `<Lab id="CHAPTER/NAME" />` 单独写成一行，位置要在讲完实验所需知识的正文之后，这些知识包括解法中用到的每一种清单。每章的第一个实验必须是动手操作的。在深入专题以外的章节中，第六个实验，或者要作答六处以上（不含六处）的实验，应放在“更多练习”下。如果只想在那里列出一行，就改为把 ID 加入 `docs/book.json` 中该页的 `practice`。还要更新两份 README 中的实验数量。
    3. 对每个预测，在 `cases.yaml` 中说明模拟器之外[有什么能证实它的答案](lab-reference.md#evidence)，写法见下文。
    4. 运行 `node src/cli/bin.mjs verify --mutants --lab CHAPTER/NAME`。除了你的用例，它还会根据解法生成错误答案并评分。每有一个变异体通过，就要收紧检查项，或者在 [`survivors`](lab-reference.md#cases) 下解释它为什么是对的。`scope` 检查项可能还需要在 `redundant` 下说明理由。每次修改检查项，都要重做这一步。
    5. 你自己写的用例带有你的思维定式，所以要找一个只看过任务和 `start/` 中文件的人，请对方给出两份正确、三份错误的**盲测答案**（blind answer）。把这些答案加入 `cases.yaml`，运行 `npm run blind -- --why CHAPTER/NAME`，并阅读输出的消息。凡是判定有误的，都要修改检查项或任务。
    6. 运行 `npm run verdicts -- CHAPTER/NAME`，它会在实验目录中生成 `verdicts.txt`。读一遍再提交，实验的测试以这个文件为基准，用 `npm test -- labs/chapters/CHAPTER/NAME` 运行。
    7. 如果有合适的图能表现实验的主题，就给实验加上 [`picture`](lab-pictures.md)，再用 `npm run pictures -- CHAPTER/NAME` 查看效果。
    8. 按照 `docs/contributing/translations.md` 的说明翻译实验的文本，或者运行 `npm run translate -- stale --all`，让其他语言版本先显示英文。
    9. 在提交之前运行 `npm run format` 和 `npm run quick`。如果有 `checks.ts`，还要运行 `npm run check -- --static`。

    [[1]]

    测试对本书的实验有以下要求：

    - 至少有三个检查项，提示恰好三条，依次是该看哪里、原理是什么、接近完整的解法。
    - 每个选项都有显示文字；每个错误用例（包括错误的预测）都有一条消息，长度不超过 60 个单词。
    - 每个步骤最多两句话、40 个单词；`happened` 和 `next` 合计不超过 40 个单词。
    - 至少有三个正确用例和六个错误用例。动手实验还需要盲测答案，但 `verify` 不检查这一项。
    - 带有可编辑文件的实验，要么有针对对象 `field` 的条件，以便[在真实集群上评分](lab-reference.md#grading-on-a-real-cluster)，要么在 `simulatedOnly` 中说明不能这样做的原因。真实集群不会执行 `setUp`，所以依赖它的实验应填 `whole-cluster`。

    关卡只需要一个检查项、一条提示，以及两个消息不同的错误用例。它的任务最多 30 个单词，并且要有 `section`；除最后一关外，还要有标出的位置、拖动或点击。闯关系列使用所在章的 ID，包含五到八关，章节在讲完每一关所需的内容之后，用 `<Level id="CHAPTER/NAME" />` 给出这一关。为了让首页显示它，要把它加入 `src/ui/contents/subjects.ts`，按 `npm run types` 的报错补全其他位置，在 `static/img/emblems.svg` 中画出它的图标，再运行 `npm run previews`。

    要撤下一个实验，先删除它，再把它的 ID 连同讲授相同内容的实验写入 `labs/catalog/retired.json`；没有这样的实验，就写讲授该内容的页面。为了让学员仍能查看自己的作答，还要把它的标题加入 `src/features/progress/text/en/retired-titles.json`，把它的问题加入 `src/features/progress/earlier/retired-questions.json`。
change-a-lab-in-the-book:
  source: 9crl33
  linted: vqz0m5
  text: |-
    ### 修改本书的实验

    `verdicts.txt` 列出解法做了什么，以及每个已知答案的得分和未通过的检查项。

    教师的锁文件靠实验的数据和 `version` 来识别实验，所以已发布的版本必须始终给出相同的成绩。修改实验、共用的检查项或引擎之后，测试会指出哪些实验的判定结果已经过时。这时要重新记录，并审阅差异。

    对于已发布的版本，锁定哈希或判定结果变了，必须先提高 `version` 才能记录。如果你改的是答案本身，给它换个名字即可。

    有的班级可能还在使用已发布的版本，这些版本的内容保存在 `labs/released-handouts.jsonl` 中。旧版解法配合旧版初始文件必须仍能通过，所以要保留原有检查项的 ID，并把新要求写成新的检查项。同样，测验题如果改问别的内容，就要换一个新 ID。

    已发布的版本记录在 `test/released/lab-versions.json` 中。如果某项改动改变了用例之外某份答案的评分，就提高 `version`，并把这份答案加入用例。评分一旦得出与记录相同的判定结果就会结束；`npm run verdicts -- --thorough` 则会为每份答案运行最多 60 种时序。
