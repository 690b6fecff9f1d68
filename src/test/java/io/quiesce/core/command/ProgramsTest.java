package io.quiesce.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '~',
            value = {
                "ceph osd set noout                                   # ceph",
                "timeout 30 ceph --connect-timeout 10 pg stat | awk '{print $1}' # awk ceph timeout",
                "timeout -s KILL 5m ceph -s                           # ceph timeout",
                "sudo -n env LC_ALL=C rbd ls {{pool}}                 # env rbd sudo",
                "systemctl stop 'ceph-osd@*.service' && ! systemctl is-active x # systemctl",
                "for p in a b; do rbd ls $p; done                     # rbd",
                "if [ -e /x ]; then virsh list; else true; fi         # [ true virsh",
                "[ $(ceph osd ls | wc -l) = 0 ]                       # [ ceph wc",
                "\"$HOME/bin/x\" y                                    # ~~",
                "$PROGRAM y                                           # ~~",
                "cd /tmp; (./run.sh; ls)                              # ./run.sh cd ls",
                "ceph -s 2>&1 | grep x >/dev/null 2> /tmp/log && ls   # ceph grep ls",
                "wc -l <list; >log rbd ls &>all; true 3<&0            # rbd true wc",
                "sudo -u postgres psql -c 'select 1'                  # psql sudo",
                "sudo -nu postgres -g dba env -u HOME pg_ctl promote  # env pg_ctl sudo",
                "xargs -a list -n 1 rbd rm                            # rbd xargs"
            })
    void findsTheProgramsThatAShellLineCalls(String line, String programs) {
        assertThat(String.join(" ", Programs.calledBy(line))).isEqualTo(programs);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FOO=\"x\" rbd ls", "A='x y'z B=a\"$b\" rbd ls", "POOL={{pool}} rbd ls"})
    void areFoundAfterAQuotedAssignment(String line) {
        assertThat(Programs.calledBy(line)).containsExactly("rbd");
    }

    /** The pre-flight checks would report such a word as a missing program. */
    @ParameterizedTest
    @ValueSource(strings = {"A= \"$B\" ls", "A=\"$(grep \"a b\" c)\"", "PATH=\"/opt/bin:$PATH\" own"})
    void areNotGuessedAfterAnAssignment(String line) {
        assertThat(Programs.calledBy(line)).isEmpty();
    }
}
