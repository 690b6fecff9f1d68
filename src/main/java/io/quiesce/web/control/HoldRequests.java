package io.quiesce.web.control;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Names;
import io.quiesce.run.lock.Holds;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Places and lifts holds for people, on the page and through the API. */
@Component
public final class HoldRequests {

    private final Holds holds;
    private final Inventory inventory;
    private final ClusterPrivileges privileges;
    private final ZoneId zone;
    private final Clock clock;

    HoldRequests(Holds holds, Inventory inventory, ClusterPrivileges privileges, ZoneId zone, Clock clock) {
        this.holds = holds;
        this.inventory = inventory;
        this.privileges = privileges;
        this.zone = zone;
        this.clock = clock;
    }

    public LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), zone);
    }

    /** @throws RequestRefused if the person may not, a value is wrong, or the cluster is on hold already */
    public void place(String cluster, @Nullable String until, @Nullable String reason, Visitor visitor) {
        privileges.require(visitor, Privilege.HOLD, cluster);
        if (inventory.cluster(cluster).isEmpty()) {
            throw RequestRefused.unknown("cluster", cluster);
        }
        LocalDate lastDay = LastDay.parse(Objects.toString(until, ""), today());
        if (!holds.place(cluster, lastDay, checked(reason, "A hold needs a reason."), visitor.person())) {
            throw RequestRefused.notNow("%s is on hold already. Lift that hold first.".formatted(cluster));
        }
    }

    /** @throws RequestRefused if the person may not, the reason is missing or too long, or there is no such hold */
    public void lift(String cluster, @Nullable String reason, Visitor visitor) {
        privileges.require(visitor, Privilege.HOLD, cluster);
        String why = checked(reason, "Lifting a hold needs a reason.");
        if (!Names.isName(cluster) || !holds.lift(cluster, why, visitor.person())) {
            throw RequestRefused.notNow("'%s' is not on hold.".formatted(cluster));
        }
    }

    /** PostgreSQL cannot store a zero byte in text. */
    private static String checked(@Nullable String reason, String ifMissing) {
        return RunAbort.requireReason(Objects.toString(reason, "").replace("\0", ""), ifMissing);
    }
}
