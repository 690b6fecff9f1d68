"""Sends the same requests to two builds, each with its own lab, and prints how their answers differ.

usage: python3 src/test/compatibility/compare.py EARLIER.jar CURRENT.jar

A line with - is something that the current build has lost or changed, and makes the exit code 1. A line with + is new.
"""
import re
import sys
from pathlib import Path

from script import exercise, routes
from server import started

Answers = dict[str, set[str]]

# The accepted differences from 1.4.0: a pattern of requests, and one of the facts that they have lost.
ACCEPTED = {
    'a stored plan no longer marks its format': (r'GET /runs/\{run}/record\.json ', r'\$\.plan\.body\.listsEveryCommand: bool'),
    "a cluster's remedy follows its button": (r'\w+ /api/v1/clusters/\{cluster}', r'\$\.remedy(\.\w+)?: \w+')}


def answers(jar: str) -> Answers:
    with started(Path(jar).resolve()) as server:
        exercise(server)
        return server.answers


def excuse(request: str, fact: str) -> str:
    """Says why the answer to this request has lost the fact. Empty if it should not have."""
    return next((why for why, (requests, facts) in ACCEPTED.items() if re.match(requests, request) and re.fullmatch(facts, fact)), '')


def always_refused(now: Answers) -> list[str]:
    served = {re.split(r'\?| \(', request)[0] for request, facts in now.items() if any(re.match('status [23]', fact) for fact in facts)}
    return [route for route in map(' '.join, routes()) if route not in served]


def report(before: Answers, now: Answers) -> int:
    accepted: dict[str, set[str]] = {why: set() for why in ['', *ACCEPTED]}
    for request, facts in before.items():
        lost = {fact: excuse(request, fact) for fact in sorted(facts - now[request])}
        for why in lost.values():
            accepted[why].add(request)
        differences = ['- ' + fact for fact, why in lost.items() if not why] + ['+ ' + fact for fact in sorted(now[request] - facts)]
        if differences:
            print(request, *differences, sep='\n  ')
    changed = accepted.pop('')
    for why, requests in accepted.items():
        print(f'{len(requests)} requests have an accepted difference: {why}')
    print('Only refusals were compared for:', ', '.join(always_refused(now)) or 'no route')
    print(f'{len(routes())} routes, {len(before)} requests, {len(changed)} changed')
    return 1 if changed else 0


if __name__ == '__main__':
    sys.exit(report(*map(answers, sys.argv[1:])) if len(sys.argv) == 3 else __doc__)
