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
    run = failed = skipped = 0
    classes: list[tuple[float, str]] = []
    failures: list[tuple[str, str]] = []
    skips: set[str] = set()
    for file in sorted(glob.glob("target/*-reports/TEST-*.xml")):
        suite = xml.parse(file).getroot()
        run += int(suite.get("tests", 0))
        failed += int(suite.get("failures", 0)) + int(suite.get("errors", 0))
        skipped += int(suite.get("skipped", 0))
        classes.append((float(suite.get("time", "0").replace(",", "")), suite.get("name", file)))
        for case in suite.iter("testcase"):
            for skip in case.findall("skipped"):
                reason = root_cause(skip.get("message") or skip.text or "")
                skips.add(f"{case.get('classname')}: {' '.join(reason[:2])}")
            for fault in case.findall("failure") + case.findall("error"):
                failures.append((f"{case.get('classname')}.{case.get('name')}", fault.text or ""))

    print("The slowest twenty classes, in seconds:")
    for seconds, name in sorted(classes, reverse=True)[:20]:
        print(f"{seconds:7.1f} {name}")
    for line in sorted(skips):
        print(f"Skipped in {line}")
    for name, trace in failures[:MAX_FAILURES]:
        print(f"Root cause of {name}:", *root_cause(trace), sep="\n    ")
    print(f"{run - failed - skipped} passed, {failed} failed, {skipped} skipped")


if __name__ == "__main__":
    main()
