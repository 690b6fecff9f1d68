package io.quiesce.runbooks.deploy;

import io.quiesce.core.database.EngineViews;
import io.quiesce.core.database.RecordMapper;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.row.RunRow;
import io.quiesce.runbooks.deploy.DeployedFile.Status;
import io.quiesce.runbooks.files.FileKind;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.files.RunbookPurpose;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.folder.FileSet;
import io.quiesce.runbooks.folder.RunbookFile;
import io.quiesce.runbooks.folder.ShippedFiles;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.function.SingletonSupplier;

/**
 * Reads the versions of a runbook, and distinguishes the user's own files from shipped ones. Checks no rights.
 * Thread-safe; uses the caller's transaction.
 */
@Component
public final class VersionHistory {

    private static final RowMapper<DeployedVersion> MAPPER = RecordMapper.of(DeployedVersion.class);

    private final JdbcClient jdbc;
    private final ShippedFiles shipped;
    private final Inventory inventory;

    /** By the id of the definition, while memory allows. A deployment never changes. */
    private final Map<String, List<DeployedFile>> files = new ConcurrentReferenceHashMap<>();

    private final Map<String, Optional<RunbookPurpose>> purposes = new ConcurrentReferenceHashMap<>();

    VersionHistory(JdbcClient jdbc, ShippedFiles shipped, Inventory inventory) {
        this.inventory = inventory;
        this.jdbc = jdbc;
        this.shipped = shipped;
    }

    /** Returns the versions up to a number, the newest first. */
    public List<DeployedVersion> findUpTo(String runbook, int number, int limit) {
        String sql = """
                select p.id as definition_id, p.process as runbook, coalesce(p.name, p.process) as name,
                    p.version as number, d.id as deployment_id, d.deployed_at,
                    coalesce(d.source, '') as source, coalesce(d.person, '') as person
                from %s p join %s d on d.id = p.deployment
                where p.process = ? and p.version <= ? and p.tenant is null
                order by p.version desc fetch first %s rows only""";
        return jdbc.sql(sql.formatted(EngineViews.DEFINITIONS, EngineViews.DEPLOYMENTS, limit))
                .params(runbook, number)
                .query(MAPPER)
                .list();
    }

    public Optional<DeployedVersion> findCurrent(String runbook) {
        return findUpTo(runbook, Integer.MAX_VALUE, 1).stream().findFirst();
    }

    /** Returns the edited and added files of the current version; none if the runbook is not deployed. */
    public List<RunbookFile> findOwnFiles(String runbook) {
        return findCurrent(runbook).stream()
                .flatMap(version -> findFiles(version).stream())
                .filter(DeployedFile::isOwn)
                .map(DeployedFile::file)
                .toList();
    }

    /** Returns the files that a version uses, its own diagram first. Its deployment may contain others. */
    public List<DeployedFile> findFiles(DeployedVersion version) {
        return files.computeIfAbsent(version.definitionId(), id -> {
            SingletonSupplier<FileSet> originals = SingletonSupplier.of(shipped::readAll);
            return new FileSet(findResources(version.deploymentId()))
                    .usedBy(version.runbook()).stream()
                            .map(file -> new DeployedFile(
                                    file,
                                    RunbookContent.isInJar(file) ? Status.SHIPPED : compare(file, originals.obtain())))
                            .toList();
        });
    }

    /**
     * Like {@link #findFiles}, but with the current version of each runbook that this one calls. Deploying these files
     * gives those runbooks a new version too, which must not undo an edit that was made since.
     */
    public List<DeployedFile> findFilesToEdit(DeployedVersion version) {
        return new CalledRunbooks(this::findCurrent, this::findFiles).updateIn(version);
    }

    /** Returns the purpose of a run's version. If that declares none, or was deleted, the runbook's id decides. */
    public RunbookPurpose findPurpose(RunRow run) {
        return purposes.computeIfAbsent(
                        run.definitionId(),
                        id -> jdbc.sql("select deployment from %s p where id = ?".formatted(EngineViews.DEFINITIONS))
                                .param(id)
                                .query(String.class)
                                .optional()
                                .flatMap(deployment ->
                                        new FileSet(findResources(deployment)).declaredPurpose(run.runbook())))
                .orElseGet(() -> RunbookPurpose.byName(run.runbook(), run.cluster(), inventory));
    }

    Map<String, FileText> findResources(String deploymentId) {
        return jdbc
                .sql("select name, content from %s r where deployment = ?".formatted(EngineViews.RESOURCES))
                .param(deploymentId)
                .query((row, index) -> Map.entry(row.getString(1), FileText.of(row.getBytes(2))))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, second) -> first));
    }

    /**
     * Classifies a file that is not in the jar. If it still equals its original, that original is an edited copy in the
     * folder beside the application.
     */
    private Status compare(RunbookFile file, FileSet originals) {
        Optional<RunbookFile> original = originals.find(file.kind(), file.id());
        if (original.filter(found -> RunbookContent.hasText(file, found.text())).isEmpty() && wasShipped(file)) {
            return Status.OUTDATED;
        }
        return original.isPresent() ? Status.EDITED : Status.ADDED;
    }

    /**
     * The deployments of the shipped runbooks record every file that was ever shipped. A file that is in none of them
     * counts as the user's own, so it is never replaced by mistake.
     */
    private boolean wasShipped(RunbookFile file) {
        String sql = """
                select content from %s r
                where name = ? and deployment in (select id from %s d where source = ? and person is null)""";
        String name = (file.kind() == FileKind.FORM ? "forms/" : ScriptFiles.PLACE) + file.path();
        try (Stream<String> texts = jdbc
                .sql(sql.formatted(EngineViews.RESOURCES, EngineViews.DEPLOYMENTS))
                .params(name, DeploymentSource.SHIPPED.sourceName())
                .query((row, index) -> FileText.of(row.getBytes(1)).text())
                .stream()) {
            return texts.distinct().anyMatch(text -> RunbookContent.hasText(file, text));
        }
    }
}
