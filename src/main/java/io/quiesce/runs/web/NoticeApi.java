package io.quiesce.runs.web;

import io.quiesce.notifications.TestNotice;
import io.quiesce.notifications.TestNotice.Result;
import io.quiesce.runs.visitor.Privilege;
import io.quiesce.runs.visitor.Visitor;
import java.util.List;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lets an administrator see whether notices arrive. */
@RestController
final class NoticeApi {

    private final TestNotice test;

    NoticeApi(TestNotice test) {
        this.test = test;
    }

    /** Sends one test notice to every group and returns the result of each delivery. */
    @PostMapping("/notices/test")
    List<Result> test(Visitor visitor) {
        visitor.require(Privilege.TEST_NOTICES);
        return test.send(visitor.person());
    }
}
