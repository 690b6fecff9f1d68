package io.quiesce.web.pages;

import io.quiesce.automation.notifications.NotificationTester;
import io.quiesce.automation.notifications.NotificationTester.Result;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import java.util.List;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lets an administrator see whether notifications arrive. */
@RestController
record NotificationApi(NotificationTester test) {

    /** Sends one test notification to every group and returns the result of each delivery. */
    @PostMapping("/notices/test")
    List<Result> test(Visitor visitor) {
        visitor.require(Privilege.TEST_NOTICES);
        return test.send(visitor.person());
    }
}
