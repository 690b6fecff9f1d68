package io.quiesce.runbooks.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiagramTextTest {

    private static final String BPMN = "xmlns:bpmn='http://www.omg.org/spec/BPMN/20100524/MODEL'";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<bpmn:definitions " + BPMN + "/>",
                "<definitions xmlns=\"http://www.omg.org/spec/BPMN/20100524/MODEL\" id='d'>",
                "<?xml version='1.0'?>\n<!-- a <b> -->\n<bpmn:definitions id='d' " + BPMN + ">",
                "<!DOCTYPE x [ <!ENTITY y 'z'> ]><bpmn:definitions " + BPMN + ">"
            })
    void isBpmnByItsFirstElement(String text) {
        assertThat(DiagramText.isBpmn(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "<definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/'/>",
                "<html><bpmn:definitions " + BPMN + "/></html>",
                "A diagram begins with <bpmn:definitions " + BPMN + ">."
            })
    void isNoBpmnIfSomethingElseStandsFirst(String text) {
        assertThat(DiagramText.isBpmn(text)).isFalse();
    }

    @Test
    void tellsAParserThatItIsUtf8() {
        assertThat(DiagramText.forParser("\n<?xml version='1.0' encoding='ISO-8859-1'?><a/>"))
                .isEqualTo("<?xml version='1.0' encoding=\"UTF-8\"?><a/>");
    }

    @Test
    void namesAParserNoPlaceToLoadASchemaFrom() {
        assertThat(DiagramText.forParser(
                        "<a xsi:schemaLocation=\"u http://x/y\" id='1'><b i:noNamespaceSchemaLocation\n= 'z'/></a>"))
                .isEqualTo("<a id='1'><b/></a>");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<a name=\"the attribute xsi:schemaLocation='u v' is left out\"/>",
                "<a> xsi:schemaLocation='u v'</a>",
                "<a><![CDATA[<b xsi:schemaLocation='u v'/>]]></a>",
                "<a><!-- <b xsi:schemaLocation='u v'/> --></a>"
            })
    void keepsTextThatOnlyMentionsASchemaLocation(String text) {
        assertThat(DiagramText.forParser(text)).isEqualTo(text);
    }

    @Test
    void isReadWithoutAskingTheServerThatItNames() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(1);
            String hint =
                    "xmlns:i=\"http://www.w3.org/2001/XMLSchema-instance\" i:schemaLocation=\"%s http://127.0.0.1:%d/x.xsd\" "
                            .formatted("http://www.omg.org/spec/BPMN/20100524/DI", server.getLocalPort());
            String diagram = Files.readString(Path.of("processes/vxvm-assess-recovery.bpmn"))
                    .replace("<bpmn:definitions ", "<bpmn:definitions " + hint);

            assertThat(DiagramText.read(diagram).getDefinitions().getId()).isNotEmpty();

            assertThatThrownBy(server::accept).isInstanceOf(SocketTimeoutException.class);
        }
    }
}
