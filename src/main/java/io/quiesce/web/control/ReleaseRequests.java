package io.quiesce.web.control;

import io.quiesce.core.api.Release;
import io.quiesce.core.api.Release.DrawnCommand;
import io.quiesce.core.api.Release.EditedFile;
import io.quiesce.core.api.Release.ReleaseContent;
import io.quiesce.core.api.Release.Releaser;
import io.quiesce.core.api.Release.ReplacedEdit;
import io.quiesce.core.basics.SamePerson;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.lock.ClusterRules;
import io.quiesce.runbooks.deploy.Replacement;
import io.quiesce.runbooks.deploy.RunbookContent;
import io.quiesce.runbooks.folder.FileSet;
import io.quiesce.runbooks.folder.ShippedFiles;
import io.quiesce.runbooks.questions.Respondent;
import io.quiesce.runbooks.release.EditedRunbooks;
import io.quiesce.runbooks.release.EditedRunbooks.Edit;
import io.quiesce.runbooks.release.ReleaseState;
import io.quiesce.runbooks.release.Replacements;
import io.quiesce.runbooks.release.RunbookChanges;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.release.RunbookVersions.Standing;
import io.quiesce.runbooks.rules.drawn.DiagramDifference;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.web.visitor.Visitor;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lists edited runbooks and records their release, which is a second person's review of the edit. Thread-safe. */
@Component
public final class ReleaseRequests {

    private final EditedRunbooks edited;
    private final RunbookVersions versions;
    private final Replacements replacements;
    private final SamePerson same;
    private final ClusterRules rules;

    ReleaseRequests(
            EditedRunbooks edited,
            RunbookVersions versions,
            Replacements replacements,
            SamePerson same,
            ClusterRules rules) {
        this.edited = edited;
        this.versions = versions;
        this.replacements = replacements;
        this.same = same;
        this.rules = rules;
    }

    public List<Release> list(Visitor visitor) {
        return edited.all().stream().map(edit -> body(edit, visitor, null)).toList();
    }

    public Release read(String digest, Visitor visitor) {
        Edit edit = find(digest);
        String version = edit.definitionId();
        ReplacedEdit replaced =
                replacements.find(version).map(Replacement::replaced).orElse(null);
        return body(
                edit, visitor, ReleaseContents.describe(versions.drawn(version), versions.files(version), replaced));
    }

    /** Compares an edit with the files in the jar. */
    public RunbookChanges compareWithShipped(String digest) {
        return compare(find(digest), ShippedFiles.inJar().readAll());
    }

    /** Compares an edit with the released one that it was deployed over; empty if there is none. */
    public Optional<RunbookChanges> compareWithReplaced(String digest) {
        Edit edit = find(digest);
        return replacements
                .findReplacedFiles(edit.definitionId())
                .map(replaced -> compare(edit, new FileSet(replaced.files())));
    }

    private RunbookChanges compare(Edit edit, FileSet before) {
        FileSet after = new FileSet(versions.files(edit.definitionId()).files());
        return RunbookChanges.between(edit.runbook(), before, after);
    }

    /** @throws RequestRefused if this person may not release it */
    public void release(String digest, String comment, Visitor visitor) {
        ReleaseState.refusalByRole(visitor.groups()).ifPresent(why -> {
            throw RequestRefused.notAllowed(why);
        });
        // PostgreSQL cannot store a zero byte in text
        String text = comment.replace("\0", "").strip();
        if (text.length() > RunAbort.MAX_REASON) {
            throw RequestRefused.wrong(
                    "The comment has %d characters, expected up to %d.".formatted(text.length(), RunAbort.MAX_REASON));
        }
        Edit edit = find(digest);
        edited.release(edit, new Respondent(visitor.person(), visitor.groups()), text)
                .map(why -> "%s, version %d: %s".formatted(edit.runbook(), edit.version(), why))
                .ifPresent(why -> {
                    throw edited.state(edit).missing() == 0
                            ? RequestRefused.notNow(why)
                            : RequestRefused.notAllowed(why);
                });
    }

    /**
     * What a person should know before a start.
     *
     * @param unreleased the digest of the content that must be released first; empty if there is none
     */
    public record BeforeStart(boolean needsSecondApprover, String unreleased) {}

    public BeforeStart beforeStart(String runbook, String cluster) {
        if (!rules.find(cluster).secondPerson()) {
            return new BeforeStart(false, "");
        }
        String version = versions.newestFirst(runbook).get(0).getId();
        return new BeforeStart(
                versions.drawn(version).outline().hasApproval(),
                versions.standing(version) == Standing.UNRELEASED ? versions.releaseDigest(version) : "");
    }

    private Edit find(String digest) {
        return edited.all().stream()
                .filter(edit -> edit.digest().equals(digest))
                .findFirst()
                .orElseThrow(() -> RequestRefused.unknown("edited runbook in use with the digest", digest));
    }

    private Release body(Edit edit, Visitor visitor, @Nullable ReleaseContent content) {
        ReleaseState state = edited.state(edit);
        return new Release(
                edit.digest(),
                edit.runbook(),
                edit.name(),
                edit.version(),
                edit.clusters(),
                state.editors(),
                state.signatures().stream()
                        .map(signature -> new Releaser(signature.person(), signature.at(), signature.comment()))
                        .toList(),
                state.missing(),
                state.refusal(visitor.person(), visitor.groups(), same).orElse(""),
                content);
    }

    /** Describes a runbook for the person who releases it. Pure. */
    private static final class ReleaseContents {

        static ReleaseContent describe(DrawnRunbook runbook, RunbookContent content, @Nullable ReplacedEdit replaced) {
            return new ReleaseContent(
                    runbook.outline().hasApproval(),
                    runbook.differences().stream()
                            .flatMap(DiagramDifference::sentences)
                            .toList(),
                    runbook.outline().actions().stream()
                            .map(action -> new DrawnCommand(
                                    action.name(), action.step().name(), inputs(action)))
                            .toList(),
                    content.edited().stream()
                            .map(name -> new EditedFile(
                                    name,
                                    Objects.requireNonNull(content.files().get(name))
                                            .text()
                                            .replace("\r\n", "\n")))
                            .toList(),
                    replaced);
        }

        private static List<String> inputs(DrawnAction action) {
            return new TreeMap<>(action.inputs())
                    .entrySet().stream()
                            .map(input -> input.getKey() + " = " + input.getValue())
                            .toList();
        }
    }
}
