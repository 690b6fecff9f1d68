package io.quiesce.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.quiesce.run.finalcheck.FinalCheckRecord;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.PlanView;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import io.quiesce.stacks.openvstorage.steps.state.RabbitRecord;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.RejoinPlan;
import io.quiesce.steps.support.CommandProgress;
import io.quiesce.steps.support.FailedTry;
import io.quiesce.web.export.RunExport;
import io.quiesce.web.live.LiveRun;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Jackson takes every public {@code isX()} and {@code getX()} for a field, so a rename or a wider access can change a format. */
class JsonShapeTest {

    private static final List<Class<?>> STORED_OR_SERVED = List.of(
            CommandProgress.class,
            FailedTry.class,
            FinalCheckRecord.class,
            HealthRecord.class,
            LeaveRecord.class,
            RabbitRecord.class,
            ShutdownRecord.class,
            ShutdownPlan.class,
            RestartPlan.class,
            LeavePlan.class,
            RejoinPlan.class,
            DrawnPlan.class,
            PlanView.class,
            LiveRun.class,
            RunExport.class);

    private final ObjectMapper json = new ObjectMapper();

    @Test
    void noMethodBecomesAFieldByAccident() {
        Set<Class<?>> records = new HashSet<>();
        STORED_OR_SERVED.forEach(type -> collect(json.constructType(type), records));

        assertThat(records).hasSizeGreaterThan(40);
        assertThat(records.stream().flatMap(this::accidentalFields)).isEmpty();
    }

    private void collect(JavaType type, Set<Class<?>> records) {
        type.getBindings().getTypeParameters().forEach(parameter -> collect(parameter, records));
        if (type.isRecordType() && records.add(type.getRawClass())) {
            for (RecordComponent component : type.getRawClass().getRecordComponents()) {
                collect(json.constructType(component.getGenericType()), records);
            }
        }
    }

    private Stream<String> accidentalFields(Class<?> type) {
        List<String> components = Stream.of(type.getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        return json.getSerializationConfig().introspect(json.constructType(type)).findProperties().stream()
                .filter(property -> property.hasGetter() && !property.isExplicitlyIncluded())
                .map(BeanPropertyDefinition::getInternalName)
                .filter(name -> !components.contains(name))
                .map(name -> type.getSimpleName() + "." + name);
    }
}
