#!/usr/bin/python3
"""Stand-in for the Celery workers and the event consumer: consumer.py QUEUE...

It consumes real queues of the real RabbitMQ, and discards their messages.
"""
import sys
import time

import pika  # type: ignore  # installed on the hosts only

import arakoon


def consume(queues: list[str]) -> None:
    login = pika.PlainCredentials("ovs", "ovs")
    brokers = [pika.ConnectionParameters(ip, credentials=login, heartbeat=30, socket_timeout=5) for ip in arakoon.master_nodes()]
    with pika.BlockingConnection(brokers) as connection:
        channel = connection.channel()
        for queue in queues:
            # a worker's control queue exists only while the worker is connected
            is_control = queue.endswith(".pidbox")
            channel.queue_declare(queue, durable=not is_control, auto_delete=is_control)
            channel.basic_consume(queue, lambda *message: None, auto_ack=True)
        channel.start_consuming()


if __name__ == "__main__":
    while True:
        try:
            consume(sys.argv[1:])
        except Exception as error:  # Celery reconnects after any error
            print(repr(error), flush=True)
        time.sleep(3)
