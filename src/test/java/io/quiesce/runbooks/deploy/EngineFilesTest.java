package io.quiesce.runbooks.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.camunda.bpm.engine.impl.persistence.entity.DeploymentEntity;
import org.camunda.bpm.engine.impl.persistence.entity.ResourceEntity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineFilesTest {

    private static final String DIAGRAM = "<definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' id='ü'/>";

    @ParameterizedTest
    @CsvSource({
        "x.bpmn, x.bpmn",
        "x.bpmn20.xml, x.bpmn20.xml",
        "processes/X.BPMN, processes/X.bpmn",
        "x.xml, x.bpmn",
        "x, x.bpmn"
    })
    void haveAnEndingThatTheEngineKnows(String name, String forEngine) {
        assertThat(deployed(name, DIAGRAM, StandardCharsets.UTF_8, /* isNew= */ true)
                        .getName())
                .isEqualTo(forEngine);
    }

    @Test
    void areInUtf8() {
        String declared = "<?xml version='1.0' encoding='UTF-16'?>" + DIAGRAM;

        ResourceEntity resource = deployed("x.bpmn", declared, StandardCharsets.UTF_16, /* isNew= */ true);

        assertThat(new String(resource.getBytes(), StandardCharsets.UTF_8))
                .isEqualTo("<?xml version='1.0' encoding=\"UTF-8\"?>" + DIAGRAM);
    }

    @Test
    void loseTheirSchemaLocationEvenInAnOldDeployment() {
        String hinted = DIAGRAM.replace(" id=", " x:schemaLocation='a http://127.0.0.1/b' id=");

        ResourceEntity resource = deployed("x.bpmn", hinted, StandardCharsets.UTF_8, /* isNew= */ false);

        assertThat(resource.getBytes()).asString(StandardCharsets.UTF_8).isEqualTo(DIAGRAM);
    }

    @Test
    void areLeftAloneIfTheyHoldNothingForTheEngine() {
        ResourceEntity page =
                deployed("x.html", "<html x:schemaLocation='a b'/>", StandardCharsets.UTF_8, /* isNew= */ true);

        assertThat(page.getName()).isEqualTo("x.html");
        assertThat(page.getBytes()).asString(StandardCharsets.UTF_8).isEqualTo("<html x:schemaLocation='a b'/>");
    }

    private static ResourceEntity deployed(String name, String text, Charset encoding, boolean isNew) {
        ResourceEntity resource = new ResourceEntity();
        resource.setName(name);
        resource.setBytes(text.getBytes(encoding));
        DeploymentEntity deployment = new DeploymentEntity();
        deployment.addResource(resource);
        deployment.setNew(isNew);
        new EngineFiles().deploy(deployment);
        return resource;
    }
}
