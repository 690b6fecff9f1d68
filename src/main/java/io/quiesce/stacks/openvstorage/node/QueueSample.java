package io.quiesce.stacks.openvstorage.node;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The queues at one moment.
 *
 * @param messages how many messages each queue holds
 * @param uncounted queues that were listed without a length
 */
public record QueueSample(Map<String, Long> messages, Set<String> uncounted) {

    private static final Pattern CELERY = Pattern.compile("celery@(.+)\\.celery\\.pidbox");

    public QueueSample {
        messages = Map.copyOf(messages);
        uncounted = Set.copyOf(uncounted);
    }

    /** Whether there is such a queue, counted or not. */
    public boolean has(String queue) {
        return messages.containsKey(queue) || uncounted.contains(queue);
    }

    /** Returns the hosts whose Celery worker is connected. A worker has its own queue while it is connected. */
    public Set<String> workers() {
        Set<String> hosts = new TreeSet<>();
        for (Set<String> names : List.of(messages.keySet(), uncounted)) {
            names.stream().map(CELERY::matcher).filter(Matcher::matches).forEach(queue -> hosts.add(queue.group(1)));
        }
        return hosts;
    }
}
