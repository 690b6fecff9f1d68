package io.quiesce.remote.ssh;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandSecrets;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.core.command.ScriptDelivery;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The shell scripts that the runner sends to a node.
 *
 * <p>The scripts are constants, and each variable part is quoted once. They write to no file outside {@code .quiesce}. A
 * node needs {@code sh env setsid ps awk mkdir rm mv cat dd head wc sha256sum sleep} for them, and {@code sudo} if
 * configured. Without {@code tail}, it only shows no live output and no end of a long one.
 *
 * <p>Scripts, command lines and ids travel in the environment, never in the arguments of a lasting process. So {@code
 * pgrep -f} and {@code pkill -f} in a command line do not find the shells that run it.
 *
 * <p>A job's output is appended to files on its host. To protect the disk, a second shell checks these files once a
 * second. It truncates a file of more than 16 times the cap (16 MiB by default) to the cap. The job is not affected: no
 * pipe breaks, and no signal is sent.
 *
 * <p>A file can exceed the limit by one second's output. The limit does not apply to a job that switches its host off.
 * If the node has {@code flock}, the later output of a daemon that a job leaves behind is discarded.
 */
final class Scripts {

    /** The start marker. Separates a command's output from any earlier output of the login shell or sudo. */
    static final String START_MARKER = "quiesce begins\n";

    /** How much of the end of a truncated stream is fetched. */
    static final int END_BYTES = 8 * 1024;

    /** The longest time for which {@link #output} waits for a job to print. */
    static final Duration OUTPUT_WAIT = Duration.ofSeconds(20);

    private static final String BEGIN = "echo quiesce begins; echo quiesce begins >&2; ";

    /** A launch that attaches to a running job polls this many times at 50 ms, and then every 200 ms. */
    private static final int QUICK_POLLS = 20;

    private static final String PATHS = "PATH=\"$PATH:/usr/sbin:/sbin:/usr/local/sbin\"; export PATH; ";

    /** Runs the script in {@code QUIESCE_SH}, and keeps that variable from the script's own programs. */
    private static final String RUN = "exec sh -c 'eval \"unset QUIESCE_SH; $QUIESCE_SH\"'";

    /**
     * Like {@link #RUN}, for a shell that lives exactly as long as its command runs. It puts its pid in
     * {@code QUIESCE_TOP}, which distinguishes it from its children.
     */
    private static final String RUN_AS_TOP = "export QUIESCE_TOP=$$; " + RUN;

    // Lists the processes of the commands in $p by QUIESCE_COMMAND in their environment, which ps prints. The name is
    // split in two so that awk does not match itself. Descendants count too, because programs such as service clear
    // their environment. Prints pid/session for each process, or unknown/ps if ps fails. A later search recognises a
    // process by this pair even after its parent has exited.
    private static final String FIND = oneLine("""
            { ps axeww -o pid=,ppid=,sid=,stat=,command= || echo unknown; } | IDS=$p awk -v r=" $r "
            'BEGIN { split(ENVIRON["IDS"], ids) }
            $4 !~ /^Z/ { u[$1] = $2; s[$1] = $3;
            for (k in ids) if (index($0 " ", "QUIESCE" "_COMMAND=" ids[k] " ")) m[$1] = 1;
            if (index(r, " " $1 "/" $3 " ")) m[$1] = 1;
            if (index($0, " QUIESCE" "_LEAVES=")) f[$1] = 1 }
            END { if ("unknown" in u) print "unknown/ps";
            for (q in u) { a = q; while (a + 0 > 1 && !(a in m) && !(a in f)) a = u[a]; if (a in m) print q "/" s[q] } }'
            """);

    // Lists the ids that begin with $p and whose commands are still running, and fails if ps does.
    private static final String RUNNING = oneLine("""
            { ps axeww -o pid=,command= || echo unknown; } | IDS=$p awk
            '$0 == "unknown" { exit 1 }
            (i = index($0, "QUIESCE" "_COMMAND=" ENVIRON["IDS"])) && index($0 " ", "QUIESCE" "_TOP=" $1 " ") {
            split(substr($0, i + 16), w); print w[1] }'
            """);

    // Truncates oversized output files, once a second and once more at the end. The job appends, so it is neither
    // blocked nor signalled. The number of dropped bytes is stored first, or a truncated file could look complete.
    // A second after the command's end, it tells the leader not to wait for pipes that a daemon keeps open.
    private static final String WATCH = oneLine("""
            x=; l=; e=; trap 'x=1' TERM;
            while [ -z "$l" ]; do
            sleep 1 & s=$!; [ -z "$x" ] && wait $s || { x=1; kill $s; };
            kill -0 $$ || x=1; l=$x;
            if [ -f "$d/code" ]; then [ -z "$e" ] || kill -URG $$; e=1; fi;
            for f in out err; do n=0; if [ -s "$d/$f" ]; then n=$(wc -c < "$d/$f"); fi;
            if [ $n -gt $((16 * cap)) ]; then tail -c END_BYTES "$d/$f" > "$d/$f.end";
            c=0; if [ -f "$d/$f.cut" ]; then read c < "$d/$f.cut"; fi;
            echo $((c + n - cap)) > "$d/$f.cut" && m=$(dd bs=$cap seek=1 count=0 of="$d/$f" 2>&1);
            fi; done; done
            """);

    // A daemon may keep the job's output files open, and would fill the disk unseen once they are deleted. The daemon
    // also inherits the leader's locks on them. Until those are released, a background shell empties the deleted files.
    private static final String DISCARD = oneLine("""
            exec >> "$d/watch" 2>&1; closed() { flock -n 3 && flock -n 4; };
            { if ! closed; then
            until closed; do sleep 5 || break; [ -d "$d" ] || { : > /dev/fd/3; : > /dev/fd/4; }; done & fi; }
            """);

    // Runs the command with pipes as its outputs, because "> /dev/stderr" would truncate a file. If the disk is full,
    // the copiers go on reading, so that the command gets no SIGPIPE.
    private static final String PIPED = oneLine("""
            copy() { cat || cat > /dev/null; }; trap : URG;
            { { { { QUIESCE_SH=$line sh -c RUN_AS_TOP; echo $? > "$d/code"; } 2>&1 >&5 5>&- | copy >&2 5>&-; } 5>&1
            | copy; } <&6 6<&- & } 6<&0;
            wait $!; rc=; [ ! -s "$d/code" ] || read rc < "$d/code";
            """);

    // The job's top shell, which runs the command and stores its exit code. A shutdown may kill a LAST_ACT before it
    // exits, so HUP and TERM also remove its directory.
    private static final String LEADER =
            oneLine("""
            set -- $QUIESCE_ARGS; line=$QUIESCE_LINE; unset QUIESCE_ARGS QUIESCE_LINE QUIESCE_LEADER;
            d=$1; cap=$4; umask "$2"; echo $$ > "$d/pid"; over=; k=;
            if [ "$3" = LAST_ACT ]; then trap 'over=1' HUP TERM; QUIESCE_SH=$line sh -c RUN_AS_TOP; rc=$?;
            else { flock -n 3 && flock -n 4 && k=1; } 3>&1 4>&2 > "$d/watch" 2>&1; (WATCH) >> "$d/watch" 2>&1 & w=$!;
            PIPED trap '' URG; { kill $w; wait $w; } >> "$d/watch" 2>&1; fi;
            if [ -n "$k" ] && [ -d "$d" ]; then DISCARD 3>> "$d/out" 4>> "$d/err"; fi;
            if [ "$3" = LAST_ACT ] && { [ $rc -eq 0 ] || [ -n "$over" ]; }; then trap '' HUP TERM; rm -rf "$d";
            elif [ -n "$rc" ]; then echo $rc > "$d/rc" || rm -f "$d/rc"; fi
            """).replace("PIPED", PIPED).replace("WATCH", WATCH).replace("DISCARD", DISCARD);

    // Prints the end of a stream that is longer than the cap. After a truncation, it may begin in the end that was
    // saved.
    private static final String ENDING = oneLine("""
            ending() { m=$(($(wc -c < "$d/$1") - cap));
            if [ -f "$d/$1.cut" ] && [ $m -lt END_BYTES ]; then { cat "$d/$1.end"; tail -c $m "$d/$1"; } | tail -c END_BYTES;
            else tail -c END_BYTES "$d/$1"; fi 2>&-; };
            """);

    // Waits until a job has printed more than the caller has seen, and prints the addition. It changes nothing.
    private static final String OUTPUT = oneLine("""
            set -- $QUIESCE_ARGS; d=.quiesce/$1; cap=$2; n=$5; LC_ALL=C; export LC_ALL; PATHS ENDING
            size() { s=0; c=0; if [ -s "$d/$1" ]; then s=$(wc -c < "$d/$1"); fi;
            if [ -s "$d/$1.cut" ]; then read c < "$d/$1.cut"; fi; echo $((s + c)); };
            added() { if [ $3 -gt $cap ]; then ending $1;
            elif [ $3 -gt $2 ]; then { tail -c +$(($2 + 1)) "$d/$1" | head -c $(($3 - $2)); } 2>&-; fi; };
            while [ -d "$d" ] || exit 0; do
            x=running; [ ! -s "$d/rc" ] || x=ended; o=$(size out); e=$(size err);
            [ "$x $o $e" = "running $3 $4" ] && [ $n -gt 0 ] || break;
            n=$((n - 1)); sleep 0.5 || sleep 1; done;
            t=; if [ -f "$d/tags" ]; then read t < "$d/tags"; t=" ${t:--}"; fi;
            echo "quiesce printed $x $o $e$t"; echo quiesce begins >&2; added out $3 $o; added err $4 $e >&2
            """).replace("ENDING", ENDING);

    // Ends the launcher's wait when the time is up, or when the timer's sleep is killed. It sends URG, which is
    // harmless if the launcher has exited and its pid was reused. The timer closes both of its outputs, which would
    // otherwise keep the channel open.
    private static final String TIMER = oneLine("""
            (x=; trap 'x=1' TERM;
            for w in "$limit" $((${limit%.*} + 1)); do if [ -z "$x" ]; then
            sleep "$w" & s=$!; [ -z "$x" ] && wait $s && break; [ -z "$x" ] || kill $s;
            fi; done; [ -n "$x" ] || kill -URG $$) >&- 2>&- &
            """);

    // Starts a job or attaches to it. A job that ends without writing its pid never ran, and is reported as lost. A
    // timer that has fired is not killed, because its pid may have been reused. Without $start it only attaches.
    private static final String LAUNCH =
            oneLine("""
            set -- $QUIESCE_ARGS; id=$1; size=$2; limit=$3; polls=$4; cap=$5; kind=$6; shift 6; n=0; PATHS
            [ -z "$start" ] || is_meant || { echo "quiesce elsewhere"; exit 0; };
            u=$(umask); umask 077; d=.quiesce/$id; i=.quiesce/$id.in.$$;
            if [ $# -gt 0 ]; then rm -rf "$@"; fi;
            [ -d .quiesce ] || m=$(mkdir -p .quiesce 2>&1) || { echo "quiesce refused $m"; exit 1; };
            if [ "$size" -gt 0 ]; then
            m=$({ cat > "$i"; } 2>&1) && [ "$(wc -c < "$i")" -eq "$size" ]
            || { rm -f "$i"; echo "quiesce refused the input did not arrive whole${m:+: $m}"; exit 1; }; fi;
            if [ -n "$start" ] && m=$(mkdir "$d" 2>&1); then
            [ -z "$tags" ] || echo $tags > "$d/tags";
            if [ "$size" -gt 0 ]; then mv "$i" "$d/in"; else : > "$d/in"; fi;
            rung=; trap 'rung=1' URG; TIMER t=$!;
            QUIESCE_COMMAND=$id QUIESCE_ARGS="$d $u $kind $cap" QUIESCE_SH=$QUIESCE_LEADER setsid sh -c RUN_AS_TOP
            >> "$d/out" 2>> "$d/err" < "$d/in" & a=$!;
            echo "quiesce started"; [ -n "$rung" ] || wait $a;
            [ -n "$rung" ] || { m=$(kill $t 2>&1); n=40; }; polls=0;
            elif [ -d "$d" ]; then
            LC_ALL=C; export LC_ALL; rm -f "$i"; echo "quiesce attached";
            p=; if [ ! -s "$d/rc" ] && [ -f "$d/pid" ]; then read p < "$d/pid"; fi;
            if [ -n "$p" ]; then q=$p; p=$id; r=; s=;
            for z in $(FIND); do if [ "${z%/*}" = "$q" ] || [ $z = unknown/ps ]; then s=1; fi; done;
            if [ -z "$s" ] && [ -d "$d" ] && [ ! -s "$d/rc" ]; then echo "quiesce lost"; exit 0; fi; fi;
            elif [ -z "$start" ]; then rm -f "$i"; echo "quiesce absent"; exit 0;
            else rm -f "$i"; echo "quiesce refused $m"; exit 1; fi;
            while [ ! -s "$d/rc" ]; do
            if [ ! -d "$d" ]; then
            if [ "$kind" = LAST_ACT ]; then echo "quiesce gone"; else echo "quiesce lost"; fi; exit 0; fi;
            p=; if [ -f "$d/pid" ]; then read p < "$d/pid"; fi;
            if [ -n "$p" ]; then
            m=$(kill -0 "$p" 2>&1)
            || if [ -d "$d" ] && [ ! -s "$d/rc" ]; then echo "quiesce lost"; exit 0; else continue; fi;
            elif [ $n -ge 40 ]; then echo "quiesce lost"; exit 0; fi;
            if [ $n -ge "$polls" ]; then echo "quiesce running"; exit 0; fi;
            n=$((n + 1)); if [ $n -le 20 ]; then sleep 0.05 || sleep 1; else sleep 0.2 || sleep 1; fi;
            done;
            read rc < "$d/rc";
            if [ -f "$d/tags" ]; then read tags < "$d/tags"; echo "quiesce tags $tags"; fi;
            t="quiesce exited $rc";
            for f in out err; do
            n=0; h=; if [ -s "$d/$f" ]; then n=$(wc -c < "$d/$f"); fi;
            if [ $n -gt "$cap" ]; then h=$(sha256sum < "$d/$f"); h=${h%% *}; fi;
            if [ -f "$d/$f.cut" ]; then read c < "$d/$f.cut"; n=$((n + c)); h=; fi;
            t="$t $(($n)) ${h:--}"; done; echo "$t"; echo quiesce begins >&2;
            ENDING
            kept() { if [ -s "$d/$1" ]; then head -c "$cap" "$d/$1";
            if [ -f "$d/$1.cut" ] || [ $(wc -c < "$d/$1") -gt "$cap" ]; then ending $1; fi; fi; };
            kept out; kept err >&2
            """).replace("ENDING", ENDING).replace("TIMER", TIMER).replace("FIND", FIND);

    // suspends all processes before killing any, so that none can fork a child and exit in between
    private static final String STOP = oneLine("""
            set -- $QUIESCE_ARGS; prefix=$1; x=$2; p=$1; LC_ALL=C; export LC_ALL; PATHS
            if [ -z "$x" ]; then p=$(RUNNING) || exit 1; p=$(echo $p); fi;
            r=; found() { [ -z "$p" ] || FIND; };
            hit() { for q in $r; do m=$(kill "-$1" "${q%/*}" 2>&1); done; };
            end() { hit STOP; r=$(echo $(found)); hit STOP; hit "$1"; hit CONT; sleep 0.1 || sleep 1; r=$(echo $(found)); };
            r=$(echo $(found)); if [ "$r" = unknown/ps ]; then exit 1; fi; if [ -n "$r" ]; then end TERM; fi;
            for w in 0.1 0.3 0.5; do if [ -n "$r" ]; then sleep $w || sleep 1; r=$(echo $(found)); fi; done;
            for w in 1 2 3 4 5; do if [ -n "$r" ]; then end KILL; fi; done;
            set -- $r; l=$#;
            if [ $l -eq 0 ] && [ -z "$x" ]; then rm -rf .quiesce/"$prefix"*; fi;
            for w in .quiesce/"$prefix"FOLDER_MARK* IN_MEMORY"$prefix"*; do
            if [ $l -eq 0 ] && [ -d "$w" ]; then rm -rf "$w"; fi; done;
            echo $l
            """)
            .replace("FOLDER_MARK", ScriptDelivery.FOLDER_MARK)
            .replace("IN_MEMORY", ScriptDelivery.IN_MEMORY)
            .replace("RUNNING", RUNNING)
            .replace("FIND", FIND);

    private static final String REMOVE = "rm -rf $QUIESCE_ARGS";

    private Scripts() {}

    /**
     * Builds the line for a read-only command. It replaces the login shell, so that the top process has the command's
     * id in its environment.
     */
    static String read(Command command, boolean sudo) {
        return AnyShell.line(
                export(CommandLine.MARK, command.id())
                        + export("QUIESCE_SH", BEGIN + PATHS + command.secrets().receiver() + localized(command))
                        + RUN_AS_TOP,
                sudo);
    }

    /**
     * Builds a script that starts a job unless its id ran before, and replies when the job ends or after
     * {@code timeout}.
     */
    static String launch(Command command, Duration timeout, int cap, boolean sudo, Collection<String> forgotten) {
        List<String> arguments = new ArrayList<>(List.of(
                command.id(),
                String.valueOf(command.input().getBytes(StandardCharsets.UTF_8).length),
                BigDecimal.valueOf(timeout.toMillis(), 3).stripTrailingZeros().toPlainString(),
                String.valueOf(polls(timeout)),
                String.valueOf(cap),
                command.kind().name()));
        arguments.addAll(directories(forgotten));
        CommandSecrets secrets = command.secrets();
        ExpectedMachine machine = command.job().machine();
        // the secrets are read before the rest of the input goes to a file, and the job inherits them
        String prologue = "%sstart=%s; tags=%s; is_meant() { %s; }; "
                .formatted(
                        secrets.receiver(),
                        secrets.missing().isEmpty() && !command.job().isLaunched() ? "1" : "",
                        CommandLine.quote(String.join(" ", secrets.tags())),
                        machine.equals(ExpectedMachine.ANY) ? ":" : machine.test());
        return AnyShell.line(
                export("QUIESCE_LEADER", LEADER)
                        + export("QUIESCE_LINE", localized(command))
                        + script(prologue + LAUNCH, arguments),
                sudo);
    }

    /** Builds a script that replies as soon as a job's streams have other lengths than these, or the job has ended. */
    static String output(String id, int cap, long outBytes, long errBytes, boolean sudo) {
        List<String> arguments = Stream.of(id, cap, outBytes, errBytes, 2 * OUTPUT_WAIT.toSeconds())
                .map(String::valueOf)
                .toList();
        return AnyShell.line(script(OUTPUT, arguments), sudo);
    }

    /** Builds a script that ends all processes of one id, or the running commands of an id prefix, and prints how many remain. */
    static String stop(String id, boolean exactly, boolean sudo) {
        return AnyShell.line(script(STOP, exactly ? List.of(id, "exactly") : List.of(id)), sudo);
    }

    /** Builds a script that removes the directories of these jobs. */
    static String remove(Collection<String> ids, boolean sudo) {
        return AnyShell.line(script(REMOVE, directories(ids)), sudo);
    }

    /** Returns the directories of these jobs on the node. */
    private static List<String> directories(Collection<String> ids) {
        return ids.stream().map(id -> Command.JOB_FOLDER + id).toList();
    }

    /** @param arguments words without spaces or wildcards, which the script finds in {@code QUIESCE_ARGS} */
    private static String script(String script, Collection<String> arguments) {
        return export("QUIESCE_ARGS", String.join(" ", arguments)) + export("QUIESCE_SH", script) + RUN;
    }

    private static String export(String name, String value) {
        return "export %s=%s; ".formatted(name, CommandLine.quote(value));
    }

    private static String localized(Command command) {
        return (command.hostLocale() ? "" : "LC_ALL=C; export LC_ALL; ") + command.line();
    }

    private static long polls(Duration timeout) {
        long quick = timeout.toMillis() / 50;
        return quick <= QUICK_POLLS ? quick : QUICK_POLLS + (timeout.toMillis() - 1000) / 200;
    }

    private static String oneLine(String script) {
        return script.strip()
                .replace("\n", " ")
                .replace("END_BYTES", String.valueOf(END_BYTES))
                .replace("PATHS", PATHS.strip())
                .replace("RUN_AS_TOP", CommandLine.quote(RUN_AS_TOP));
    }
}
