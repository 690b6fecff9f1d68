package io.quiesce.runbooks.deploy;

import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.folder.FileSet;
import io.quiesce.runbooks.folder.RunbookFile;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Replaces a version's copies of the runbooks that it calls with their current versions. Pure.
 *
 * @param current finds the current version of a runbook
 * @param files finds the files that a version uses
 */
record CalledRunbooks(
        Function<String, Optional<DeployedVersion>> current, Function<DeployedVersion, List<DeployedFile>> files) {

    private record Key(FileKind kind, String id) {}

    private record Copy(DeployedFile deployed, Instant deployedAt) {}

    /** The runbooks can share a phase, form or script, and a folder holds one copy: the edit that was deployed last. */
    private static final Comparator<Copy> PREFERRED =
            Comparator.comparing((Copy copy) -> copy.deployed().isOwn()).thenComparing(Copy::deployedAt);

    /** Returns the files of all these runbooks, the version's own diagram first. */
    List<DeployedFile> updateIn(DeployedVersion version) {
        Map<Key, Copy> chosen = new LinkedHashMap<>();
        Set<String> seen = new HashSet<>(Set.of(version.runbook()));
        Deque<DeployedVersion> open = new ArrayDeque<>(List.of(version));
        while (!open.isEmpty()) {
            DeployedVersion next = open.remove();
            List<DeployedFile> all = files.apply(next);
            Map<String, DeployedVersion> called = new TreeMap<>();
            fileSet(all.stream()).runbooks().stream()
                    .filter(runbook -> !runbook.equals(next.runbook()))
                    .forEach(runbook -> current.apply(runbook).ifPresent(found -> called.put(runbook, found)));
            called.values().stream().filter(found -> seen.add(found.runbook())).forEach(open::add);
            for (DeployedFile deployed : usedWithout(called.keySet(), next.runbook(), all)) {
                Key key = new Key(deployed.file().kind(), deployed.file().id());
                chosen.merge(key, new Copy(deployed, next.deployedAt()), BinaryOperator.maxBy(PREFERRED));
            }
        }
        return chosen.values().stream().map(Copy::deployed).toList();
    }

    /** Leaves out the called runbooks, and what only they use. */
    private static List<DeployedFile> usedWithout(Set<String> called, String runbook, List<DeployedFile> all) {
        List<RunbookFile> used = fileSet(all.stream()
                        .filter(each -> each.file().kind() != FileKind.DIAGRAM
                                || !called.contains(each.file().id())))
                .usedBy(runbook);
        return called.isEmpty()
                ? all
                : all.stream().filter(each -> used.contains(each.file())).toList();
    }

    private static FileSet fileSet(Stream<DeployedFile> files) {
        Map<String, FileText> texts = new TreeMap<>();
        files.forEach(each ->
                texts.put(each.file().resource(), FileText.of(each.file().text())));
        return new FileSet(texts);
    }
}
