title: Train a tokenizer
promise: Choose the training data and the vocabulary size for a product whose languages compete for tokens.

groups:
  - protocol: tokenization
    count: 1
    roles: [{name: the model, label: M}]
    settings:
      - list=own
      - every_ms=1
      - burst=4
      - >-
        text=Thank you for your order. We will send the package this morning, and you can track the delivery with your
        order number. If the package is late, please tell us and we will check where it is. You can change the address
        or cancel the order before it leaves the store. When something is missing or broken, send it back and we will
        return your money. Our team is here to help with any other question that you have about your account or your
        payment.
        | Спасибо за ваш заказ. Мы отправим посылку сегодня, и вы можете проверить доставку по номеру заказа. Если
        посылка не пришла, напишите нам, и мы проверим, где она. Вы можете изменить адрес или отменить заказ. Если товар
        сломан, мы вернем деньги.
        | def total(self): return sum(item.price for item in self.items) def add(self, item): self.items.append(item)
        def count(self): return len(self.items) def find(self, name): for item in self.items: if item.name == name:
        return item def get(self, index): if index == len(self.values): return None else: return self.values[index] def
        show(self): for index in range(len(self.values)): print(index, self.values[index]) def clear(self): self.values
        = list()
      - mix=100

task:
  kind: tune
  goal: Replace this tokenizer. Choose the training data and the number of merges.
  design:
    situations:
      - story: A shop’s chatbot was built for English, and now it must also serve customers in Russian.
        answer: english-and-russian
        values: ["text_a=Can you tell me where the package is?", "text_b=Где мой заказ и посылка?",
          limit_a=16, limit_b=25, memory=340, best_english=2, best_russian=1, best_python=0]
      - story: A coding assistant reads a short request in English and then a line of Python.
        answer: english-and-code
        values: ["text_a=Please check the order of the list.", "text_b=return len(self.items) + self.values[index]",
          limit_a=24, limit_b=19, memory=310, best_english=1, best_russian=0, best_python=2]
      - story: A school in Kazakhstan teaches Python in Russian.
        answer: russian-and-code
        values: ["text_a=Вы можете проверить ответ.", "text_b=for item in self.values: print(item)",
          limit_a=20, limit_b=17, memory=350, best_english=0, best_russian=1, best_python=1]
      - story: A courier expands to Bulgaria and Ukraine, but it has no training text in either language.
        answer: russian
        values: ["text_a=Можете да проверите адреса.", "text_b=Ви можете змінити номер.",
          limit_a=20, limit_b=19, memory=320, best_english=0, best_russian=1, best_python=0]
      - story: A tiny keyboard model completes messages to an English help desk.
        answer: english
        values: ["text_a=Will you send the other package?", "text_b=Thank you for the delivery.",
          limit_a=18, limit_b=16, memory=310, best_english=1, best_russian=0, best_python=0]
      - story: An editor completes JavaScript and Rust, but it has no training text in either language.
        answer: code
        values: ["text_a=return items.find(item => item.name)", "text_b=if index == self.values.len()",
          limit_a=20, limit_b=15, memory=300, best_english=0, best_russian=0, best_python=1]
      - story: A translator reads long Russian messages and short English instructions.
        answer: english-and-russian
        values: ["text_a=Мы отправим ваш заказ сегодня.", "text_b=Check the order for you.",
          limit_a=24, limit_b=12, memory=360, best_english=1, best_russian=2, best_python=0]
      - story: A help desk for programmers gets English questions and Russian bug reports that quote code.
        answer: all-three
        values: ["text_a=Can you help with the package?", "text_b=Проверим self.items и index.",
          limit_a=11, limit_b=16, memory=380, best_english=2, best_russian=1, best_python=1]
    values: [best_merges=$($memory - 260)]
    facts:
      - "Text A is “**$text_a**”"
      - "Text B is “**$text_b**”"
      - BPE trains on copies of three equally large samples, which are English and Russian support messages and Python code.
      - The vocabulary starts with **256 bytes**, and a Cyrillic letter takes **two**. Each token’s embedding needs **1 KB**.
    invalid:
      - {if: $english + $russian + $python = 0, say: The training text is empty. Include at least one sample.}
    given:
      - {kind: picture, title: What the model reads, to: old_b, show: [own-vocabulary, texts]}
      - {kind: picture, title: The vocabulary, to: old_b, show: [own-vocabulary]}
    worked_solution:
      - The bytes take 256 KB, so **$best_merges merges** fit. Another merge never makes a text longer.
      - BPE merges the most frequent pairs, so a sample that resembles neither text wastes merges.
      - {if: $answer = russian or $answer = code, say: "A related language shares many pairs, so its merges help too."}
      - {if: $best_russian > 0 and $best_english > $best_russian, say: "Every Cyrillic letter is a frequent pair of bytes, so Russian takes most of the merges in an equal mix."}
      - A mix of **$best_english English, $best_russian Russian and $best_python Python** gives both texts enough merges.
  dials:
    - {name: english, title: Copies of English, start: 1, min: 0, max: 4}
    - {name: russian, title: Copies of Russian, start: 0, min: 0, max: 4}
    - {name: python, title: Copies of Python, start: 0, min: 0, max: 4}
    - {name: merges, title: Merges, start: 20, min: 10, max: 150, step: 10}
  prepare:
    - do: do n1 learn 20
      until: [{event: tokenization.Ready}]
    - do: "do n1 encode '$text_a'"
      until: [{event: tokenization.Encoded, as: old_a}]
    - do: "do n1 encode '$text_b'"
      until: [{event: tokenization.Encoded, as: old_b}]
    - wait_ms: 10
  workload:
    # Only a changed text discards the old vocabulary, and the learner may have kept the old mix.
    - do: [set n1 mix=500, set n1 mix=$($english)$($russian)$($python), do n1 learn $merges]
      until: [{event: tokenization.Ready, as: learned}]
    - do: "do n1 encode '$text_a'"
      until: [{event: tokenization.Encoded, as: a}]
    - do: "do n1 encode '$text_b'"
      until: [{event: tokenization.Encoded, as: b}]
  conditions:
    - text: Text A fits in $limit_a tokens, so that replies are fast enough
      check: "{a.count} <= $limit_a"
      found: It takes {a.count} tokens. The old tokenizer needed {old_a.count}.
      headline: Too few of the merges help text A.
      hint: The gray tokens in the vocabulary help neither text. Which sample did they come from, and is there memory for more merges?
      taught_by: step 2
      evidence:
        - {kind: picture, title: What the model reads, to: b, show: [own-vocabulary, texts]}
        - {kind: picture, title: The vocabulary, to: b, show: [own-vocabulary]}
        - {kind: chart, title: Text A, bars: [{label: Tokens, value: "{a.count}"}], limit: $limit_a, limit_label: At most $limit_a}
    - text: Text B fits in $limit_b tokens, so that replies are fast enough
      check: "{b.count} <= $limit_b"
      found: It takes {b.count} tokens. The old tokenizer needed {old_b.count}.
      headline: Too few of the merges help text B.
      hint: The samples compete for the same merges. More copies of a sample make its pairs more frequent, so they merge earlier.
      taught_by: step 2
      evidence:
        - {kind: chart, title: Text B, bars: [{label: Tokens, value: "{b.count}"}], limit: $limit_b, limit_label: At most $limit_b}
    - text: The embedding table fits in the device’s $memory KB
      check: "{learned.pieces} <= $memory"
      rule: 256 + $merges <= $memory
      borderline: $merges > 90 and ($english > 0) + ($russian > 0) + ($python > 0) = 1 # One sample can run out of pairs.
      found: The table has {learned.pieces} rows of 1 KB.
      headline: The embedding table is too large for the device.
      hint: Every merge adds a token, and every token needs a row in the table, even if no text uses it.
      taught_by: step 4
      evidence: [{kind: chart, title: Embedding table, bars: [{label: Size, value: "{learned.pieces} KB"}], limit: $memory, limit_label: At most $memory KB}]
  lesson: >-
    BPE spends a limited vocabulary on whatever is frequent in its training data.
    That is why the same message costs more tokens in a language that the tokenizer rarely saw.
  solution:
    settings: [english=$best_english, russian=$best_russian, python=$best_python, merges=$best_merges]
  mistakes:
    - {title: Training on as much as possible, settings: [english=4, russian=4, python=4, merges=$best_merges]}
    - {title: Learning as many merges as possible, settings: [english=$best_english, russian=$best_russian, python=$best_python, merges=150]}
    - {title: Copying the token limit, settings: [english=$best_english, russian=$best_russian, python=$best_python, merges=$(10 * round($limit_a / 10))]}
    - {if: $answer != english, title: Only enlarging the old vocabulary, settings: [english=1, russian=0, python=0, merges=$best_merges]}
