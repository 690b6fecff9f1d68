package io.quiesce.remote.power;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SystemUuidTest {

    private static final String SPELLED = "00112233-4455-6677-8899-aabbccddeeff";

    private static Optional<SystemUuid> uuid(String text) {
        return SystemUuid.findIn(text);
    }

    @ParameterizedTest
    @CsvSource({
        // letters and hyphens
        "00112233-4455-6677-8899-AABBCCDDEEFF",
        "00112233445566778899aabbccddeeff",
        // as SMBIOS stores it since 2.6
        "33221100-5544-7766-8899-aabbccddeeff",
        // as IPMI sends it
        "ffeeddcc-bbaa-9988-7766-554433221100",
        // as ipmitool prints either, if it guesses the wrong byte order
        "ccddeeff-aabb-8899-7766-554433221100",
        "ffeeddcc-bbaa-9988-6677-445500112233"
    })
    void oneMachineHasManySpellings(String other) {
        assertThat(uuid(other)).isPresent().isEqualTo(uuid(SPELLED));
    }

    /** Each pair is the UUID of one real machine, as two sources showed it. */
    @ParameterizedTest
    @CsvSource({
        // nvme-cli against dmidecode, github.com/linux-nvme/libnvme, issue 263
        "39373638-3935-584d-5138-33333030585a, 38363739-3539-4d58-5138-33333030585a",
        // SMBIOS 2.4, github.com/yumaojun03/dmidecode, issue 22
        "564da6d2-1706-6343-dc2d-9959b533a7b3, D2A64D56-0617-4363-DC2D-9959B533A7B3",
        // Redfish of Supermicro against its own tool, github.com/metal-stack/go-hal, issue 57
        "005CB4E7-0989-EB11-8000-7CC255106AFE, E7B45C00-8909-11EB-8000-7CC255106AFE"
    })
    void seenOnRealMachines(String one, String other) {
        assertThat(uuid(one)).isPresent().isEqualTo(uuid(other));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "00112233-4455-6677-8899-aabbccddeefe",
                "11002233-4455-6677-8899-aabbccddeeff",
                "00112233-4455-6677-9988-aabbccddeeff",
                "44556677-0011-2233-8899-aabbccddeeff"
            })
    void anyOtherOrderIsAnotherMachine(String other) {
        assertThat(uuid(other)).isPresent().isNotEqualTo(uuid(SPELLED));
    }

    @Test
    void machinesOfOneSeriesStayApart() {
        Set<SystemUuid> seen = new HashSet<>();
        Random random = new Random(7);
        for (int i = 0; i < 5000; i++) {
            // HPE writes the product and the serial number, Supermicro the address of a network card
            uuid("31393736-3136-5a43-3332-%012x".formatted(0x303030303030L + i)).ifPresent(seen::add);
            uuid("00000000-0000-0000-0000-%012x".formatted(0xac1f6b000000L + i)).ifPresent(seen::add);
            uuid(new UUID(random.nextLong(), random.nextLong()).toString()).ifPresent(seen::add);
        }

        assertThat(seen).hasSize(15_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "00000000-0000-0000-0000-000000000000",
                "FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF",
                "FEFEFEFE-FEFE-FEFE-FEFE-FEFEFEFEFEFE",
                "03000200-0400-0500-0006-000700080009",
                "00020003-0004-0005-0006-000700080009",
                "03020100-0504-0706-0809-0A0B0C0D0E0F",
                "12345678-1234-5678-90AB-CDDEEFAABBCC",
                "4C4C4544-0000-2010-8020-80C04F202020",
                "44454C4C-0000-1020-8020-80C04F202020"
            })
    void ignoresAPlaceholderUuidThatManyMachinesShare(String shared) {
        assertThat(uuid(shared)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "Not Settable",
                "To Be Filled By O.E.M.",
                "00112233-4455-6677-8899-aabbccddeef",
                "00112233-4455-6677-8899-aabbccddeeff0",
                "00112233-44556677-8899-aabbccddeeff",
                "00112233-4455-6677-8899-aabbccddeegg"
            })
    void ignoresTextThatIsNotAUuid(String text) {
        assertThat(uuid(text)).isEmpty();
    }

    @Test
    void isFoundBehindRemarksOfTheProgram() {
        String said = """
                # SMBIOS implementations newer than version 3.2.0 are not
                # fully supported by this version of dmidecode.
                %s
                """.formatted(SPELLED);

        assertThat(List.of(said, "System GUID  : " + SPELLED + "\nTimestamp    : 01/13/1970 21:42:59\n"))
                .allSatisfy(text -> assertThat(uuid(text)).isPresent().isEqualTo(uuid(SPELLED)));
    }
}
