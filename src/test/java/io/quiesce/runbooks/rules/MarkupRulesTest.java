package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.folder.Xml.flows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.folder.Xml;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The allow-lists of elements, attributes and expressions apply to the whole file. */
class MarkupRulesTest {

    private static final String TASK = "<userTask id='T'/>";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<scriptTask id='T' scriptFormat='juel'><script>1</script></scriptTask>",
                "<sendTask id='T'/>",
                "<businessRuleTask id='T' camunda:decisionRef='d'/>",
                "<userTask id='T' camunda:formHandlerClass='java.lang.Object'/>",
                "<userTask id='T' xmlns:a='http://activiti.org/bpmn' a:formHandlerClass='java.lang.Object'/>",
                "<userTask id='T' camunda:class='java.lang.Object'/>",
                "<userTask id='T' camunda:inventedLater='x'/>",
                "<userTask id='T'><extensionElements><camunda:field name='f' stringValue='v'/></extensionElements></userTask>",
                "<userTask id='T'><extensionElements><camunda:connector/></extensionElements></userTask>",
                "<userTask id='T'><multiInstanceLoopCharacteristics><extensionElements><camunda:executionListener class='C'/>"
                        + "</extensionElements></multiInstanceLoopCharacteristics></userTask>",
                "<userTask id='T'><extensionElements><camunda:inputOutput><camunda:inputParameter name='p'><camunda:list>"
                        + "<x:script xmlns:x='urn:x' scriptFormat='juel'>1</x:script>"
                        + "</camunda:list></camunda:inputParameter></camunda:inputOutput></extensionElements></userTask>",
                "<userTask id='T'><extensionElements><camunda:formData><camunda:formField id='f' type='string'>"
                        + "<camunda:validation><camunda:constraint name='validator' config='C'/></camunda:validation>"
                        + "</camunda:formField></camunda:formData></extensionElements></userTask>",
                "<userTask id='T' name='${execution.processEngineServices}'/>"
            })
    void anElementThatWouldRunCodeIsRefused(String element) {
        assertThat(broken(element, "", ""))
                .extracting(Violation::rule, Violation::element)
                .containsExactly(tuple(Rule.FOREIGN_CODE, "T"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    camunda:jobPriority='${reason.length()}' | ""                                            | hosts-shutdown-test
                    camunda:taskPriority='${reason.class}'   | ""                                            | hosts-shutdown-test
                    ""                                       | <message id='M' name='${reason.getClass()}'/> | M
                    ""                                       | <signal id='S' name='#{reason.getClass()}'/>  | S
                    ""                                       | <interface id='I' name='i'><operation name='o'><inMessageRef>m</inMessageRef></operation></interface> | I
                    """)
    void codeOutsideTheFlowIsRefused(String attribute, String besideProcess, String element) {
        assertThat(broken(TASK, attribute, besideProcess))
                .extracting(Violation::rule, Violation::element)
                .containsExactly(tuple(Rule.FOREIGN_CODE, element));
    }

    @Test
    void aPoolThatIsOnlyDrawnMayShowAnyTaskButHoldsNoCode() {
        String pool = "<process id='Drawn' isExecutable='false'><sendTask id='Mail' %s/></process>";

        assertThat(broken(TASK, "", pool.formatted(""))).isEmpty();
        assertThat(broken(TASK, "", pool.formatted("camunda:class='C'")))
                .extracting(Violation::element)
                .containsExactly("Mail");
    }

    @Test
    void whatModellingToolsWriteIsAllowed() {
        String inProcess = """
                <userTask id='T' camunda:modelerTemplate='t' camunda:modelerTemplateVersion='1' camunda:priority='5'
                  camunda:dueDate='${dateTime().plusHours(4).toDate()}'>
                  <documentation>Text</documentation>
                  <extensionElements><s:meta xmlns:s='http://www.signavio.com' key='bgcolor'/></extensionElements>
                  <property id='Placeholder' name='__targetRef_placeholder'/>
                  <dataInputAssociation id='Reads'><sourceRef>List</sourceRef><targetRef>Placeholder</targetRef></dataInputAssociation>
                </userTask>
                <dataObjectReference id='List' dataObjectRef='Data'/><dataObject id='Data'/><dataStoreReference id='Store'/>""";
        String besideProcess = """
                <collaboration id='Pools'>
                  <participant id='Pool' processRef='hosts-shutdown-test'/><participant id='Vendor'/>
                  <messageFlow id='Mail' sourceRef='T' targetRef='Vendor'/>
                  <group id='Group' categoryValueRef='Label'/>
                  <textAnnotation id='Note'><text>${not.evaluated()}</text></textAnnotation>
                  <association id='Line' associationDirection='None' sourceRef='T' targetRef='Note'/>
                </collaboration>
                <category id='Category'><categoryValue id='Label' value='Rack 9'/></category>
                <di:BPMNDiagram xmlns:di='http://www.omg.org/spec/BPMN/20100524/DI' xmlns:dc='http://www.omg.org/spec/DD/20100524/DC'
                  xmlns:bioc='http://bpmn.io/schema/bpmn/biocolor/1.0' xmlns:color='http://www.omg.org/spec/BPMN/non-normative/color/1.0'>
                  <di:BPMNPlane bpmnElement='Pools'><di:BPMNShape bpmnElement='T' bioc:fill='#fff' color:border-color='#000'>
                    <dc:Bounds x='0' y='0' width='100' height='80'/></di:BPMNShape></di:BPMNPlane>
                </di:BPMNDiagram>""";
        String lanes = "<laneSet id='Lanes'><lane id='Lane'><flowNodeRef>T</flowNodeRef></lane></laneSet>";
        Map<String, String> files = files(inProcess, "camunda:jobPriority='10'", besideProcess);

        assertThat(Shipped.broken(Shipped.swapped(files, Xml.FILE, "<startEvent", lanes + "<startEvent")))
                .isEmpty();
    }

    private static List<Violation> broken(String element, String attribute, String besideProcess) {
        return Shipped.broken(files(element, attribute, besideProcess));
    }

    private static Map<String, String> files(String element, String attribute, String besideProcess) {
        return Shipped.edited(
                Xml.runbook(element + flows("Lease", "T", "End")),
                Xml.FILE,
                text -> text.replace("<process ", "<process " + attribute + " ")
                        .replace("</definitions>", besideProcess + "</definitions>"));
    }
}
