package io.quiesce.runbooks.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.database.EngineViews;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

@InEngine
@Tag(Part.STORIES)
class DefinitionIndexIT {

    @Test
    void h2FindsTheVersionsOfARunbookWithoutReadingAllDefinitions(@Autowired JdbcClient jdbc) {
        String lookup = "explain select id from %s d where process = 'vxvm-rejoin'".formatted(EngineViews.DEFINITIONS);

        assertThat(jdbc.sql(lookup).query(String.class).single()).containsIgnoringCase("definition_by_process");
    }
}
