"""Sums up the test reports: the slowest classes, the skipped tests, the root cause of each failure, and the counts."""
import glob
import re
import xml.etree.ElementTree as xml

MAX_FAILURES = 20
MAX_LINES = 6
MAX_WIDTH = 300


def root_cause(trace: str) -> list[str]:
    """Maven's own summary has only the outermost exception, such as "Failed to load ApplicationContext"."""
    innermost = re.split(r"^Caused by: ", trace, flags=re.MULTILINE)[-1]
    return [line[:MAX_WIDTH] for line in innermost.splitlines() if line.strip()][:MAX_LINES]


def main() -> None:
    passed = skipped = 0
    classes: list[tuple[float, str]] = []
    failures: list[tuple[str, str]] = []
    skips: set[str] = set()
    for file in sorted(glob.glob("target/*-reports/TEST-*.xml")):
        suite = xml.parse(file).getroot()
        classes.append((float(suite.get("time", "0").replace(",", "")), suite.get("name", file)))
        # a suite's own totals can be lower than the number of its cases
        for case in suite.iter("testcase"):
            if faults := case.findall("failure") + case.findall("error"):
                failures.append((f"{case.get('classname')}.{case.get('name')}", faults[0].text or ""))
            elif (skip := case.find("skipped")) is not None:
                skipped += 1
                reason = root_cause(skip.get("message") or skip.text or "")
                skips.add(f"{case.get('classname')}: {' '.join(reason[:2])}")
            else:
                passed += 1

    print("The slowest twenty classes, in seconds:")
    for seconds, name in sorted(classes, reverse=True)[:20]:
        print(f"{seconds:7.1f} {name}")
    for line in sorted(skips):
        print(f"Skipped in {line}")
    for name, trace in failures[:MAX_FAILURES]:
        print(f"Root cause of {name}:", *root_cause(trace), sep="\n    ")
    print(f"{passed} passed, {len(failures)} failed, {skipped} skipped")


if __name__ == "__main__":
    main()
