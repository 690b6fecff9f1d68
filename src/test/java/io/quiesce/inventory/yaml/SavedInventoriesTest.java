package io.quiesce.inventory.yaml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quiesce.inventory.Inventory;
import io.quiesce.support.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sample as editors save it gives the same inventory, or a fault that names the cause and its line. */
class SavedInventoriesTest extends InventoryFolder {

    private static String sample() throws IOException {
        return Files.readString(Path.of("inventory/sample.yml"));
    }

    private Inventory.Entries saved(byte[] bytes) throws IOException {
        return InventoryFile.read(Files.write(folder.resolve("inventory.yml"), bytes), Stacks.KNOWN, home)
                .entries();
    }

    private InventoryFault faultOf(byte[] bytes) {
        List<InventoryFault> faults = catchThrowableOfType(InvalidInventoryException.class, () -> saved(bytes))
                .faults();
        assertThat(faults).hasSize(1);
        return faults.get(0);
    }

    /** The server also relies on this equality, to tell which clusters a new file has changed. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void theEncodingTheByteOrderMarkAndTheLineEndsMakeNoDifference(String charset) throws IOException {
        Inventory.Entries expected = saved(sample().getBytes(UTF_8));

        for (String mark : charset.equals("UTF-8") ? List.of("", "\uFEFF") : List.of("\uFEFF")) {
            for (String lineEnd : List.of("\n", "\r\n", "\r")) {
                assertThat(saved((mark + sample().replace("\n", lineEnd)).getBytes(charset)))
                        .isEqualTo(expected);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\t  stack: open-vstorage", "    \tstack: open-vstorage"})
    void namesATabInTheIndentation(String line) {
        InventoryFault fault =
                faultOf(ONE_NODE.replace("      stack: open-vstorage", line).getBytes(UTF_8));

        assertThat(fault.line()).hasValue(4);
        assertThat(fault.value()).startsWith("a tab");
    }

    @Test
    void namesTheLineOfALetterInAnotherEncoding() {
        InventoryFault fault = faultOf(
                ONE_NODE.replace("  clusters:", "  clusters: # Z\u00fcrich").getBytes(ISO_8859_1));

        assertThat(fault.value()).isEqualTo("not UTF-8: line 2 has a character in another encoding");
    }

    /** A crash can leave zeros in place of the end of a file. */
    @Test
    void namesTheLineOfAControlCharacter() {
        InventoryFault fault = faultOf((ONE_NODE + "\0\0\0").getBytes(UTF_8));

        assertThat(fault.value()).contains("line 7 has a zero byte");
        assertThat(faultOf((ONE_NODE + "\1").getBytes(UTF_8)).value()).isEqualTo("the control character U+0001");
    }
}
