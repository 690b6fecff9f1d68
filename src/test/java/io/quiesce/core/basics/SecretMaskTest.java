package io.quiesce.core.basics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandLine;
import java.net.URLEncoder;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskTest {

    private static final String ODD = "k9'Tz\"w\\n/é&q7Lm";

    private final SecretMask mask = new SecretMask();

    @Test
    void hidesEachOccurrenceAndKeepsTheRest() {
        mask.add("hunter22");

        assertThat(mask.hide("hunter22 a hunter2 bhunter22c\n")).isEqualTo("[masked] a hunter2 b[masked]c\n");
    }

    @Test
    void hidesSecretsThatOverlapOrContainEachOther() {
        mask.add("abcdef");
        mask.add("abcdefgh");
        mask.add("ghijklm");

        assertThat(mask.hide("<abcdefghijklm> <abcdef>")).isEqualTo("<[masked]> <[masked]>");
    }

    @Test
    void findsASecretThatIsWrappedAndKeepsTheLines() {
        mask.add("correct horse");

        assertThat(mask.hide("is cor\r\n  rect\nhorse.")).isEqualTo("is [masked]\r\n[masked]\n[masked].");
    }

    @Test
    void findsEachLongLineOfASecretAlone() {
        mask.add("{\nMIIEvQIBADAN\nBgkqhkiG9w0B\n}");

        assertThat(mask.hide("2: BgkqhkiG9w0B {}")).isEqualTo("2: [masked] {}");
    }

    @Test
    void findsASecretInJsonAndLeavesItValid() {
        mask.add(ODD);
        String once = Json.object().put("password", ODD).toString();

        assertThat(mask.hide(once)).isEqualTo("{\"password\":\"[masked]\"}");
        assertThat(mask.hide(Json.write(once))).isEqualTo(Json.write("{\"password\":\"[masked]\"}"));
        assertThat(mask.hide(once.replace("é", "\\u00e9").replace("/", "\\/"))).isEqualTo(mask.hide(once));
        assertThat(mask.hide(once.replace("&", "\\u0026"))).isEqualTo(mask.hide(once));
    }

    @Test
    void aSecretThatBeginsWithAnEscapeLeavesNoBackslashBehind() {
        mask.add("ébauche9");

        assertThat(mask.hide("\"\\u00e9bauche9\"")).isEqualTo("\"[masked]\"");
    }

    @Test
    void findsASecretInATraceOfTheShellAndInAnAddress() {
        mask.add(ODD);

        assertThat(mask.hide("+ login " + CommandLine.quote(ODD))).isEqualTo("+ login '[masked]'");
        assertThat(mask.hide("pg://u:" + URLEncoder.encode(ODD, UTF_8) + "@db")).isEqualTo("pg://u:[masked]@db");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "u:", "adm:"})
    void findsASecretInBase64AtAnyOffset(String before) {
        mask.add(ODD);
        String encoded = Base64.getEncoder().encodeToString((before + ODD + "\n").getBytes(UTF_8));

        assertThat(mask.hide(encoded)).matches(".{0,6}\\[masked].{0,6}");
    }

    @Test
    void hidesTheBeginningOfASecretOnlyWhereTheTextWasCut() {
        mask.add("hunter22");

        assertThat(mask.hideInTruncated("hunter22 and hun\nte")).isEqualTo("[masked] and [masked]\n[masked]");
        assertThat(mask.hideInTruncated("a hunter again")).isEqualTo("a hunter again");
        assertThat(mask.hide("and hunte")).isEqualTo("and hunte");
    }

    @Test
    void hidesTheRemainderOfASecretOnlyAtTheStart() {
        mask.add("first-line\nsecond-line\nthird-line");

        assertThat(mask.hideAtStart("second-line\nthird-line\nthird-line\n"))
                .isEqualTo("[masked]\n[masked]\nthird-line\n");
        assertThat(mask.hideAtStart("second-line\n")).isEqualTo("[masked]\n");
        assertThat(mask.hideAtStart("a third-line\n")).isEqualTo("a third-line\n");
    }

    @Test
    void leavesAValueThatWouldBeFoundInOrdinaryText() {
        mask.add("admin");

        assertThat(mask.hide("client.admin")).isEqualTo("client.admin");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Tr0ub4dor!x%40%20horse%2F9",
                "Tr0ub4dor%21x%40+horse%2F9",
                "Tr0ub4dor%21x%40%20horse%2f9",
                "%54r0ub4dor!x@ horse/%39",
                "Tr0ub4dor%2521x%2540%2520horse%252F9"
            })
    void findsASecretInAnyMixOfPlainAndEscapedCharacters(String printed) {
        mask.add("Tr0ub4dor!x@ horse/9");

        assertThat(mask.hide("100% ?p=" + printed + "&q=%41")).isEqualTo("100% ?p=[masked]&q=%41");
        assertThat(mask.hideInTruncated("?p=" + printed.substring(0, 15))).isEqualTo("?p=[masked]");
    }

    @Test
    void findsAnEscapedSecretWithItsOwnPercentSignAnywhereInALongText() {
        mask.add("é+50%41 off!");
        String filler = "%20x".repeat(65_535);

        assertThat(mask.hide((filler + "%c3%A9%2B50%2541+off!").repeat(3))).isEqualTo((filler + "[masked]").repeat(3));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Curl error (7) for https://deploy:s3cr3t@mirror/x | Curl error (7) for https://deploy:[masked]@mirror/x
            key = AQBvaBFZAAAAABAA9VHgwCg3rWn8fMaX8KL01A==    | key = AQ[masked]
            token ghp_0123456789abcdefghij expired            | token ghp_[masked] expired
            """)
    void hidesWhatLooksLikeASecretWithoutKnowingIt(String text, String shown) {
        assertThat(mask.hide(text)).isEqualTo(shown);
    }

    @Test
    void hidesAPrivateKeyOfWhichOnlyAPartWasKept() {
        String begin = "-----BEGIN OPENSSH PRIVATE KEY-----\n";
        String end = "-----END OPENSSH PRIVATE KEY-----\n";

        assertThat(mask.hide(begin + "b3BlbnNz\naC1rZXkt\n" + end)).isEqualTo(begin + "[masked]\n[masked]\n" + end);
        assertThat(mask.hide(begin + "b3BlbnNz\naC1r")).isEqualTo(begin + "[masked]\n[masked]");
        assertThat(mask.hideAtStart("bnNz\naC1rZXkt\n" + end)).isEqualTo("[masked]\n[masked]\n" + end);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://mirror:8443/debian", "ssh://git@host/repo", "PasswordAuthentication no", "token: 3000"})
    void keepsTextThatOnlyResemblesASecret(String text) {
        assertThat(mask.hide(text)).isEqualTo(text);
    }
}
