package io.quiesce.runbooks.rules;

import java.util.regex.Pattern;

/**
 * Recognizes a date relative to now, such as <code>${dateTime().plusHours(4).toDate()}</code>. The engine can compute
 * dates only with methods, so these are allowed. Any other method call counts as foreign code.
 */
final class DateExpression {

    private static final String COUNTS =
            "(?:plus|minus)(?:Years|Months|Weeks|Days|Hours|Minutes|Seconds)\\(\\s*(?:\\d+|[A-Za-z_]\\w*)\\s*\\)";

    private static final String SETS =
            "with(?:MonthOfYear|DayOfMonth|DayOfWeek|HourOfDay|MinuteOfHour|SecondOfMinute)\\(\\s*\\d+\\s*\\)"
                    + "|withTimeAtStartOfDay\\(\\s*\\)";

    private static final Pattern DATE = Pattern.compile(
            "[$#]\\{\\s*dateTime\\(\\s*\\)(?:\\s*\\.\\s*(?:%s|%s))*\\s*\\.\\s*to(?:Date|String)\\(\\s*\\)\\s*}"
                    .formatted(COUNTS, SETS));

    private DateExpression() {}

    static boolean matches(String expression) {
        return DATE.matcher(expression).matches();
    }
}
