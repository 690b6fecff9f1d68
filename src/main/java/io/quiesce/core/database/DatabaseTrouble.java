package io.quiesce.core.database;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains why the database is unusable and what to do, for the log and for error pages. */
public final class DatabaseTrouble {

    private static final int MAX_DEPTH = 20;
    private static final Pattern FULL = Pattern.compile("(?i)no space left|file too large|quota exceeded|disk full");
    private static final Pattern FILE = Pattern.compile("(?:Writing to|Reading from) (?:async:)?(.+?) failed");
    private static final Pattern CLASS_NAME = Pattern.compile("^(?:[a-z]\\w*\\.)+[A-Z]\\w*: ");

    private DatabaseTrouble() {}

    /** Returns the explanation; empty if the problem lies elsewhere or affects only this transaction. */
    public static Optional<String> explain(Throwable problem) {
        boolean unusable = false;
        boolean ofDatabase = false;
        String reason = "";
        String file = "";
        for (Throwable cause : withCauses(problem)) {
            String message = cause.getMessage();
            if (cause instanceof SQLException sql) {
                ofDatabase = true;
                unusable |= isUnusable(sql);
            }
            unusable |= ofDatabase && cause instanceof IOException;
            if (ofDatabase && message != null) {
                reason = message;
                Matcher named = FILE.matcher(message);
                file = named.find() ? named.group(1) : file;
            }
        }
        return unusable ? Optional.of(sentence(CLASS_NAME.matcher(reason).replaceFirst(""), file)) : Optional.empty();
    }

    /** Describes any problem in one line, for the log. */
    public static String describe(Throwable problem) {
        return explain(problem).orElse(problem.toString());
    }

    /** Returns the problem and its causes, outermost first. The depth is limited, because causes can form a ring. */
    static List<Throwable> withCauses(Throwable problem) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable cause = problem; cause != null && chain.size() < MAX_DEPTH; cause = cause.getCause()) {
            chain.add(cause);
        }
        return chain;
    }

    /** SQLSTATE 08, 53, 57P and 58: no connection, out of resources, shutting down, system error. */
    private static boolean isUnusable(SQLException problem) {
        String state = problem.getSQLState();
        return problem instanceof SQLNonTransientConnectionException
                || (state == null ? isClosed(problem) : state.matches("(08|53|57P|58).*"));
    }

    /** The pool throws this error, without an SQLSTATE, when a caller keeps using a broken connection. */
    private static boolean isClosed(SQLException problem) {
        return "Connection is closed".equals(problem.getMessage());
    }

    private static String sentence(String reason, String file) {
        String where = file.isEmpty() ? "" : " (" + file + ")";
        return FULL.matcher(reason).find()
                ? "The database disk is full: %s%s. Free some space. ".formatted(reason, where)
                        + "Until then nothing is sent to any host; afterwards runs resume automatically."
                : "The database cannot be used: %s%s. ".formatted(reason, where)
                        + "Until it can, nothing is sent to any host; afterwards runs resume automatically.";
    }
}
