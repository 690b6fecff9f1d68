package io.quiesce.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValuesAsCodeTest {

    private static final String REASON = "Rack move; touch ran $(touch ran) `touch ran` 'a\"";

    @TempDir
    Path folder;

    private static Optional<String> fault(String line) {
        return FilledLine.of(line).codeFault(name -> true);
    }

    private static Optional<String> fault(String line, String value) {
        return FilledLine.of(line).codeFault(Map.of("v", List.of(value)), Map.of());
    }

    static List<String> linesThatRunTheValue() {
        return """
                sh -c 'echo '{{v}}
                /bin/bash -lc {{v}}
                bash -o pipefail -e -c -- "echo "{{v}}
                $SHELL -c {{v}}
                sh {{v}}
                su -c {{v}} postgres
                su - postgres -c 'psql '{{v}}
                su postgres --command={{v}}
                runuser -l postgres -c {{v}}
                runuser -u postgres -- {{v}}
                sudo -n -u root sh -c {{v}}
                sudo -i echo {{v}}
                sudo -iu postgres echo {{v}}
                ssh -p 22 backup echo {{v}}
                ssh backup -t -- echo {{v}}
                ssh -o ProxyCommand={{v}} backup true
                eval echo {{v}}
                trap {{v}} EXIT
                watch -n 1 ls {{v}}
                echo {{v}} | sh
                echo {{v}} | tr a b | sudo bash -s
                (cd /; echo {{v}}) | { cd /; sh; }
                for a in 1 2; do echo {{v}}; done | sh
                echo {{v}} | ssh backup
                echo {{v}} | su postgres
                echo {{v}} | python3 -
                echo {{v}} | at now
                echo {{v}} | xargs sh -c
                echo {{v}} | xargs -I% sh -c 'echo %'
                echo {{v}} | xargs timeout 5
                echo {{v}} | while read -r c; do $c; done
                bash <<< {{v}}
                bash <(echo {{v}})
                python3.11 -c 'print('{{v}}')'
                perl -ne {{v}}
                awk -F : '/'{{v}}'/' /etc/passwd
                sed 's/a/'{{v}}'/' file
                psql -Atc 'drop database '{{v}}
                timeout -s KILL 5 env A=b nohup nice -n 5 sh -c {{v}}
                env -S {{v}}
                env {{v}} ls
                flock /run/lock -c {{v}}
                docker exec -u root db sh -c 'echo '{{v}}
                docker exec db {{v}}
                cephadm shell -- bash -c {{v}}
                own-wrapper --fast bash -c {{v}}
                find /tmp -exec sh -c 'echo '{{v}} ';'
                echo "$(sh -c {{v}})"
                sh -c "$(echo {{v}})"
                $(echo {{v}}) now
                {{v}}
                A=b 2>/dev/null {{v}} stop
                /opt/{{v}}/bin/stop
                if true; then ! {{v}}; fi
                case a in b) true;; a|c) {{v}};; esac
                c={{v}}; sh -c "echo $c"
                export c={{v}}; sh -c 'eval $c'
                for c in {{v}}; do "$c"; done
                sh -c 'eval "$1"' sh {{v}}
                sh -c '"$@"' sh {{v}}
                sh -c 'ssh backup echo "$1"' sh {{v}}
                run() { eval "$1"; }; run {{v}}
                echo {{v}} > /tmp/job; . /tmp/job
                BASH_ENV={{v}} bash -c true
                """.lines().toList();
    }

    @ParameterizedTest
    @MethodSource("linesThatRunTheValue")
    void onlyAFactMayBeRunAsCode(String line) {
        Map<String, List<String>> facts = Map.of("v", List.of("uptime"));

        assertThat(fault(line)).get().asString().startsWith("'{{v}}' would be run as");
        assertThat(FilledLine.of(line).codeFault(facts, facts)).isEmpty();
    }

    static List<String> linesThatPassTheValueOn() {
        return """
                systemctl stop -- {{v}}
                systemctl status ssh sh {{v}}
                echo sh -c {{v}}
                sh -c 'echo "$1"' sh {{v}}
                V={{v}} sh -c 'echo "$V"'
                sh /opt/stop.sh {{v}}
                sudo -u {{v}} timeout {{v}} rbd ls {{v}}
                su postgres -c 'psql -d "$1"' -- sh {{v}}
                runuser -u postgres -- psql -d {{v}} -Atc 'select 1'
                ssh -p {{v}} {{v}} uptime
                ssh {{each}} ping {{node}}
                echo {{v}} | python3 -c 'import sys; print(sys.stdin.read(), sys.argv[1])' {{v}}
                python3 /opt/check.py -c {{v}}
                dpkg-query -W -f='$''{Version}' {{v}}
                awk -v name={{v}} '$1 == name' {{v}}
                echo {{v}} | xargs -n 1 rbd info
                echo {{v}} | sh -c 'read -r v; echo "$v"'
                echo {{v}}; cat /opt/job | sh
                docker exec {{v}} ls {{v}}
                find {{v}} -name {{v}} -exec ls {} +
                command -v {{v}}
                case {{v}} in a|{{v}}) true;; {{v}}*) false;; esac
                for pool in {{v}}; do rbd ls "$pool" > {{v}}; done
                n=$(grep -c {{v}} file) && [ "$n" -gt {{v}} ]
                """.lines().toList();
    }

    @ParameterizedTest
    @MethodSource("linesThatPassTheValueOn")
    void anyValueMayBeAnArgument(String line) {
        assertThat(FilledLine.of(line).fault()).isEmpty();
        assertThat(fault(line)).isEmpty();
        assertThat(fault(line, REASON)).isEmpty();
    }

    @Test
    void aFormFieldOrAnAnswerDoesNotPassAsTheFactOfItsName() {
        FilledLine line = FilledLine.of("sh -c {{v}}");
        Map<String, List<String>> facts = Map.of("v", List.of("uptime"));

        assertThat(line.codeFault(Map.of("v", List.of("other")), facts)).isPresent();
        assertThat(line.codeFault(Map.of(), facts)).isPresent();
    }

    @Test
    void aValueMustNotBecomeAnOptionThatRunsCode() {
        assertThat(fault("ssh {{v}} uptime", "-oProxyCommand=id"))
                .get()
                .asString()
                .endsWith("write -- before it");
        assertThat(fault("ssh -- {{v}} uptime", "-oProxyCommand=id")).isEmpty();
        assertThat(fault("su postgres -c 'echo \"$1\"' sh {{v}}", "-cid")).isPresent();
    }

    @Test
    void arithmeticTakesNoSubscript() {
        assertThat(fault("n={{v}}; echo $((n + 1))", "a[$(id)]")).isPresent();
        assertThat(fault("n={{v}}; echo $((n + 1))", "12")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sh -c 'echo {{v}}'", "sh -c 'echo '{{v}}", "ssh backup echo {{v}}"})
    void theRemedyIsAcceptedAndSafeInARealShell(String line) throws IOException {
        String fault = FilledLine.of(line).fault().or(() -> fault(line)).orElseThrow();
        String remedy = fault.substring(fault.lastIndexOf(": ") + 2);

        assertThat(fault(remedy)).isEmpty();
        assertThat(run(remedy)).isEqualTo(REASON + "\n");
        assertThat(folder.resolve("ran")).doesNotExist();
    }

    @Test
    void theRefusedLineDoesRunTheValueInARealShell() throws IOException {
        run("sh -c 'echo '{{v}}", "Rack move; touch ran");

        assertThat(Files.exists(folder.resolve("ran"))).isTrue();
    }

    @Test
    void readsAnyTextAndRefusesEndlessNesting() {
        List<String> pieces = List.of(
                "sh -c ",
                "'",
                "\"",
                "`",
                "$(",
                "$((",
                "(",
                ")",
                "{ ",
                "}",
                "case ",
                "esac ",
                "for ",
                "done ",
                ";;",
                "|",
                "<",
                "<(",
                ">",
                "&",
                "\\",
                "#",
                " ",
                "\n",
                "{{v}}",
                "xargs ",
                "-I",
                "f()",
                "ssh ",
                "-",
                "find -exec ");
        Random random = new Random(34);
        for (int i = 0; i < 3000; i++) {
            StringBuilder line = new StringBuilder("{{v}};");
            random.ints(12, 0, pieces.size()).forEach(piece -> line.append(pieces.get(piece)));

            assertThat(fault(line.toString())).as(line.toString()).isPresent();
        }
        assertThat(fault("$(".repeat(1900))).contains("the line is nested more than 40 levels deep");
        assertThat(fault("eval ".repeat(700))).contains("the line is nested more than 40 levels deep");
    }

    private String run(String line) throws IOException {
        return run(line, REASON);
    }

    /** A function stands in for ssh: like the server, it hands the joined words to a shell. */
    private String run(String line, String value) throws IOException {
        String filled = FilledLine.of(line).fill(Map.of("v", List.of(value)));
        Process shell = new ProcessBuilder("sh", "-c", "ssh() { shift; sh -c \"$*\"; }; " + filled)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
