package io.quiesce.core.basics;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The forms of text that are a secret wherever they stand. The first group of a match is harmless, and the rest is secret. */
public final class SecretPatterns {

    /** Repetitions before a value are bounded, because a log may hold a word of a million letters. */
    public static final List<Pattern> ALL = Stream.of(
                    // tokens of Quiesce, GitHub, GitLab and Slack, a key id of AWS, a JWT and a key of Ceph
                    "(qsc_|gh[pousr]_|github_pat_|glpat-|xox[abprs]-)[\\w-]{20,}",
                    "(A[KS]IA)[A-Z0-9]{16}",
                    "(eyJ)(?<![\\w-]eyJ)[\\w-]{8,}+\\.eyJ[\\w.-]+",
                    "(AQ)[A-D][A-Za-z0-9+/]{35}==",
                    "(hooks\\.slack\\.com/\\w{1,20}/)[\\w/-]+",
                    // the password in a URL
                    "(://[^\\s:/@]{0,100}:)[^\\s/\"]+(?=@)",
                    // a private key with its headers, up to its last line or the end of a text that was cut
                    "(-----BEGIN [A-Z ]{0,40}PRIVATE KEY-----)(?s:.+?)(?=-----|\\z)")
            .map(Pattern::compile)
            .toList();

    /** A private key whose beginning was cut off. */
    static final Pattern REST_OF_KEY = Pattern.compile("\\A[\\w+/=\\s]++(?=-----END [A-Z ]{0,40}PRIVATE KEY-----)");

    private SecretPatterns() {}
}
