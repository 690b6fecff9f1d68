package io.quiesce.app.start;

import io.quiesce.app.cli.Spelling;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The names of the settings. Spring ignores a name that it does not know, so a typo would go unnoticed. */
final class SettingNames {

    /** {@code SettingNamesTest} compares this list with the code. */
    static final List<String> OURS =
            Stream.of("""
                    address forms inventory logins-file processes reconcile-every reset-admin runbooks runbooks-every zone
                    lab lab-database lab-directory lab-pace
                    audit.file
                    approval.abort approval.answer approval.second-person approval.start
                    download.at-once
                    drain.down-within drain.health-delay drain.look-every drain.stuck-after
                    final-check.timeout
                    ldap.bind-dn ldap.bind-password-command ldap.bind-password-env ldap.bind-password-file ldap.ca-file
                    ldap.group-filter ldap.id-attribute ldap.name-attribute ldap.start-tls ldap.timeout ldap.url
                    ldap.user-base ldap.user-filter
                    notices.answer-within notices.back-off notices.from notices.no-proxy notices.proxy notices.remind-after
                    notices.groups.GROUP.deputy notices.groups.GROUP.mail
                    notices.groups.GROUP.webhook notices.groups.GROUP.webhook-form
                    oidc.ca-file oidc.client-id oidc.client-secret-command oidc.client-secret-env oidc.client-secret-file
                    oidc.groups-claim oidc.issuer oidc.label oidc.name-claim oidc.scopes
                    own-machine-id
                    plan.fresh-for
                    probe.lsof-timeout probe.timeout
                    rabbit.boots-within rabbit.settles-within rabbit.waits-within
                    read-only.plan-timeout read-only.status-timeout
                    runs.keep-for
                    schedule.at-once schedule.enabled
                    seal.every seal.folder seal.notify-every
                    silences.after-shutdown silences.lasts silences.url
                    sso.confirm-every sso.groups.GROUP.ldap sso.groups.GROUP.oidc sso.lapse-after
                    start.answer-within start.off-within
                    status.after-runs status.at-once
                    vxvm.done-within vxvm.settle-for
                    work.back-off work.engine work.heartbeat work.nodes work.steps work.take-over
                    """.split("\\s+")).map(name -> "quiesce." + name).toList();

    /** Spring has thousands of settings. Only near misses of these usual ones count as typos. */
    private static final List<String> USUAL_OF_SPRING = List.of(
            "server.address",
            "server.port",
            "server.servlet.context-path",
            "spring.config.additional-location",
            "spring.config.import",
            "spring.config.location",
            "spring.datasource.password",
            "spring.datasource.url",
            "spring.datasource.username",
            "spring.profiles.active");

    private static final Set<String> ROOTS_OF_LIBRARIES =
            Set.of("camunda", "debug", "info", "logging", "management", "server", "spring", "trace");

    private SettingNames() {}

    /** Whether Quiesce or one of its libraries may read this name. */
    static boolean isKnown(String name) {
        String plain = canonical(name);
        if (ROOTS_OF_LIBRARIES.contains(plain.split("\\.", 2)[0])) {
            return !plain.equals("server")
                    && USUAL_OF_SPRING.stream()
                            .map(usual -> Spelling.distance(plain, canonical(usual)))
                            .noneMatch(edits -> edits == 1 || edits == 2);
        }
        return OURS.stream().map(SettingNames::canonical).anyMatch(plain::equals);
    }

    /** Returns the setting that an unknown name probably means, also if its first parts are missing. */
    static Optional<String> meantBy(String name) {
        List<String> all =
                Stream.concat(USUAL_OF_SPRING.stream(), OURS.stream()).toList();
        String end = "." + canonical(name).replaceFirst("^quiesce\\.?", "");
        return all.stream()
                .filter(known -> canonical(known).endsWith(end))
                .findFirst()
                .or(() -> Spelling.nearest(name, all));
    }

    /** Spring also accepts {@code resetAdmin}, {@code reset_admin} and {@code back-off[0]}. */
    private static String canonical(String name) {
        return name.toLowerCase(Locale.ROOT)
                .replaceAll("[-_]|\\[\\d+]$", "")
                .replaceFirst("^(quiesce\\.(?:notices|sso)\\.groups)[.\\[].+(\\.\\w+)$", "$1.group$2");
    }
}
