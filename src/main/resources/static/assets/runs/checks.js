// Turns the pre-flight checks and the other findings of a plan into one list of rows, the worst first.

const ORDER = ['blocks', 'needs consent', 'informs'];

// Returns { notChecked, problems, passed }. Equal results on several nodes share one row.
export function checkRows({ checks = [], findings }, cluster) {
  const isOfCheck = finding => checks.length > 0 && finding.code?.startsWith('check.');
  const rows = [
    ...checks.map(check => ({ ...check, results: [check], subjects: check.subject === cluster ? [] : [check.subject] })),
    ...findings.filter(finding => !isOfCheck(finding))
      .map(({ severity, notChecked, code, subject, text }) => ({ severity, notChecked, code, sentence: text, results: [], subjects: [subject] })),
  ];
  const all = merged(rows).map(row => ({ ...row, status: statusOf(row) }));
  return {
    notChecked: all.filter(row => row.notChecked),
    problems: ORDER.flatMap(severity => all.filter(row => row.severity === severity && !row.notChecked)),
    passed: all.filter(row => !row.severity),
  };
}

function merged(rows) {
  const byText = new Map();
  for (const row of rows) {
    const key = JSON.stringify([row.name, row.status, row.severity, row.sentence, row.advice, row.objects]);
    const earlier = byText.get(key);
    earlier?.subjects.push(...row.subjects);
    earlier?.results.push(...row.results);
    byText.set(key, earlier ?? row);
  }
  return [...byText.values()];
}

// The word follows what the result means for this plan: an editor may have capped a critical result.
function statusOf({ severity, status }) {
  if (!severity) {
    return 'ok';
  }
  if (severity === 'informs') {
    return 'note';
  }
  if (status === 'unknown') {
    return 'unknown';
  }
  return severity === 'blocks' ? 'critical' : 'warning';
}

// Such as "ce-1, ce-2: The clock is 3 s ahead."
export function rowSentence({ subjects, sentence }) {
  const isNamed = subjects.length === 0 || (subjects.length === 1 && sentence.startsWith(`${subjects[0]} `));
  return isNamed ? sentence : `${subjects.join(', ')}: ${sentence}`;
}
