package io.quiesce.runs;

import io.quiesce.notices.TestNotice;
import io.quiesce.notices.TestNotice.Result;
import java.util.List;
import org.camunda.bpm.engine.IdentityService;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Lets an administrator see whether notices arrive. */
@RestController
final class NoticeApi {

    private final TestNotice test;
    private final IdentityService identity;

    NoticeApi(TestNotice test, IdentityService identity) {
        this.test = test;
        this.identity = identity;
    }

    /** Sends one test notice to every group and returns the result of each delivery. */
    @PostMapping("/notices/test")
    List<Result> test() {
        Visitor visitor = Visitor.of(identity);
        if (!visitor.mayTestNotices()) {
            throw RunRefused.notAllowed("Only administrators may send a test notice.");
        }
        return test.send(visitor.person());
    }
}
