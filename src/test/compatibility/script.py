"""The requests that both builds get: runs in the lab, and every route of the manual at several moments."""
import datetime
import re
import time
from pathlib import Path
from typing import Any

from server import Server

MANUAL = Path(__file__).parents[3] / 'docs/reference/api.md'
UNTIL = str(datetime.date.today() + datetime.timedelta(days=30))
REASON = {'reason': 'compare'}

# What the framework answers by itself.
FURTHER = '''/nothing /api/v1/nothing /runs/ /error /runs/no-such-run /api/v1/runs?page=x /runs?text=%ff /runs?text=100%
    /runs?=x /runs?&text=x&&page& /actuator/health/liveness?path=db /actuator/health/db /actuator/env /assets/runs/support.js
    /favicon.ico /lab /camunda /camunda/app/tasklist/ /camunda/app/tasklist/default/ /camunda/api/engine/engine/
    /engine-rest/version /engine-rest/task /engine-rest/task/none /engine-rest/nothing
    /engine-rest/history/process-instance'''.split()


def routes() -> list[tuple[str, str]]:
    table = MANUAL.read_text(encoding='utf-8').split('## Routes and roles')[1]
    return list(dict.fromkeys(re.findall(r'`(GET|POST|DELETE) (/[^`]*)`', table)))


def poll(server: Server, path: str, field: str = '') -> Any:
    for _ in range(600):
        answer = server.send('GET', path, is_compared=False)
        if answer[field] if field else answer:
            return answer
        time.sleep(1)
    raise TimeoutError(path)


def question(server: Server, decision: str) -> dict[str, str]:
    """Waits for the run's next question, and returns an answer to it."""
    asked = poll(server, '/api/v1/runs/{run}/questions')[0]
    server.values.update(task=asked['task'], id=server.send('GET', '/engine-rest/process-instance/{run}')['definitionId'])
    return {'decision': decision, 'comment': 'compare', 'planHash': asked.get('planHash')}


def follow(server: Server, run: str) -> dict[str, str]:
    """The run fills the placeholders of the routes from now on. Returns its approval."""
    server.values.update(run=run, instance=run)
    return question(server, 'approve')


def plan(server: Server, runbook: str, cluster: str, **variables: str) -> dict[str, str]:
    server.stage = runbook
    server.values.update(runbook=runbook, cluster=cluster)
    body = {'runbook': runbook, 'cluster': cluster, 'variables': {**REASON, **variables}}
    return follow(server, server.send('POST', '/api/v1/runs', body, 'operator')['id'])


def press(server: Server, button: str, fields: str = 'reason=compare') -> dict[str, str]:
    """Opens the page of a button that starts a run, and submits it."""
    server.stage = button
    server.send('GET', button, user='operator')
    server.send('POST', button, fields, 'operator')
    return follow(server, server.location.rpartition('/')[2])


def answer(server: Server, body: dict[str, str]) -> None:
    server.send('POST', '/api/v1/runs/{run}/questions/{task}', body, 'approver')


def end_by(server: Server, method: str, path: str, body: Any = None) -> None:
    server.send(method, path, body)
    poll(server, '/api/v1/runs/{run}', 'settled')


def read_all(server: Server, stage: str, *users: str) -> None:
    server.stage = stage
    for path in [path for method, path in routes() if method == 'GET'] + FURTHER:
        for user in users:
            server.send('GET', path, user=user)


def release(server: Server) -> None:
    first, second = server.send('GET', '/api/v1/releases')
    server.values['digest'] = first['digest']
    server.send('POST', '/releases/{digest}', 'comment=compare', 'approver')
    server.values['digest'] = second['digest']
    server.send('POST', '/api/v1/releases/{digest}', {'comment': 'compare'}, 'approver')


def shut_down(server: Server) -> None:
    approval = plan(server, 'hosts-shutdown', 'hosts-lab')
    read_all(server, 'waiting', '', 'editor', 'admin')
    answer(server, approval)
    poll(server, '/api/v1/runs/{run}', 'settled')
    read_all(server, 'ended', 'admin')


def start_and_end_in_other_ways(server: Server) -> None:
    """Each plan of the restart is rejected or aborted, so the hosts stay off."""
    rejection = {'variables': {'decision': {'value': 'reject'}, 'comment': {'value': 'compare'}}}
    server.values['runbook'] = 'hosts-restart'
    press(server, '/runs/{run}/next')
    server.send('POST', '/engine-rest/task/{task}/assignee', {'userId': 'admin'})
    end_by(server, 'POST', '/engine-rest/task/{task}/complete', rejection)
    press(server, '/runs/{run}/again')
    end_by(server, 'POST', '/engine-rest/task/{task}/submit-form', rejection)
    press(server, '/runs/remedy?cluster={cluster}&runbook={runbook}')
    end_by(server, 'POST', '/runs/{run}/questions/{task}', {'decision': 'reject', 'comment': 'compare'})
    press(server, '/start/{runbook}?cluster={cluster}', 'reason=compare&drainLimit=PT30M')
    end_by(server, 'POST', '/api/v1/runs/{run}/abort', REASON)
    variables = {'cluster': {'value': 'hosts-lab'}, 'reason': {'value': 'compare'}}
    follow(server, server.send('POST', '/engine-rest/process-definition/key/{runbook}/start', {'variables': variables})['id'])
    end_by(server, 'DELETE', '/engine-rest/process-instance/{run}')


def control_a_series(server: Server) -> None:
    answer(server, plan(server, 'ceph-rolling-reboot', 'ceph-lab'))
    poll(server, '/lab/clusters/{cluster}/effects')
    for control in 'pause', 'resume', 'pause', 'skip', 'requeue':
        server.send('POST', '/runs/{run}/' + control, {'node': 'ce-3', **REASON}, 'operator')
    question(server, '')
    read_all(server, 'paused', 'admin')
    end_by(server, 'POST', '/runs/{run}/abort', REASON)
    press(server, '/runs/{run}/remaining')
    end_by(server, 'POST', '/runs/{run}/abort', REASON)


def write_a_bug_report(server: Server) -> None:
    server.send('PUT', '/lab/clusters/ovs-lab/nodes/ovs-e1/faults/service-will-not-start', {'service': 'ovs-workers'})
    answer(server, {**plan(server, 'open-vstorage-health-check', 'ovs-lab', drainLimit='PT5S'), 'decision': 'accept'})
    poll(server, '/api/v1/runs/{run}', 'settled')
    read_all(server, 'reported', 'admin')


def change_settings(server: Server) -> None:
    server.stage = 'settings'
    fields = 'cluster={cluster}&reason=compare&until=' + UNTIL
    server.values['id'] = server.send('POST', '/api/v1/tokens', {'name': 'compare', 'until': UNTIL})['token']['id']
    server.send('DELETE', '/api/v1/tokens/{id}')
    server.send('POST', '/tokens', 'name=page&until=' + UNTIL)
    server.values['id'] = next(token['id'] for token in server.send('GET', '/api/v1/tokens') if token['name'] == 'page')
    server.send('POST', '/tokens/{id}/revoke', '')
    server.send('POST', '/api/v1/clusters/{cluster}/hold', {'until': UNTIL, **REASON})
    server.send('POST', '/api/v1/clusters/{cluster}/hold/lift', REASON)
    for path in '/holds', '/holds/lift', '/in-advance':
        server.send('POST', path, fields, 'operator')
    server.send('POST', '/in-advance/{no}/approve', '', 'approver')
    for method in 'GET', 'POST', 'DELETE':
        server.send(method, '/power-failure?cluster={cluster}', user='powersupply')
    server.send('POST', '/login', 'user=auditor&password=lab', '')
    server.send('POST', '/engine-rest/task/count', b'')
    server.send('POST', '/engine-rest/external-task/fetchAndLock', {'workerId': 'compare', 'maxTasks': 1, 'asyncResponseTimeout': 100})


def send_wrong_bodies(server: Server) -> None:
    for server.stage, body in ('empty', b'{}'), ('malformed', b'{'), ('form', 'reason=compare&cluster={cluster}'):
        for method, path in routes():
            for user in ('', 'auditor', 'admin') if method != 'GET' else ():
                server.send(method, path, body, user)


def exercise(server: Server) -> None:
    server.values.update(n='1', no='1', page='runs', stream='out')
    release(server)
    shut_down(server)
    change_settings(server)
    start_and_end_in_other_ways(server)
    control_a_series(server)
    write_a_bug_report(server)
    send_wrong_bodies(server)
