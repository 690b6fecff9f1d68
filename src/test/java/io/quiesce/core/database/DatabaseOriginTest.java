package io.quiesce.core.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.database.DatabaseOrigin.Owner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseOriginTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
                    # database,                                          people, runs,  labAdministrator, file,  lab
                    a new one,                                           false,  false, false,            true,  true
                    a new PostgreSQL,                                    false,  false, false,            false, true
                    the file of a lab,                                   true,   true,  true,             true,  true
                    a PostgreSQL with runs,                              true,   true,  true,             false, false
                    a PostgreSQL on which a lab started but nothing ran, true,   false, true,             false, true
                    a file with real runs,                               true,   true,  false,            true,  false
                    an installation that was just set up,                true,   false, false,            true,  false
                    runs without people,                                 false,  true,  false,            true,  false
                    """)
    void aDatabaseWithoutARecordedOwnerIsJudgedByItsContent(
            String database, boolean people, boolean runs, boolean labAdministrator, boolean file, boolean lab) {
        DatabaseOrigin past = new DatabaseOrigin(Owner.UNKNOWN, people, runs, labAdministrator, file);

        assertThat(past.isOfLab()).isEqualTo(lab);
    }

    @ParameterizedTest
    @CsvSource({"LAB, true", "REAL_HOSTS, false"})
    void aRecordedOwnerCountsMoreThanTheContent(Owner owner, boolean lab) {
        // the content alone would give the opposite answer
        boolean labAdministrator = !lab;
        DatabaseOrigin past = new DatabaseOrigin(owner, true, true, labAdministrator, true);

        assertThat(past.isOfLab()).isEqualTo(lab);
    }
}
