package io.quiesce.web.rest;

import io.quiesce.core.api.Release;
import io.quiesce.core.api.Release.ReleaseRequest;
import io.quiesce.core.api.Routes;
import io.quiesce.web.control.ReleaseRequests;
import io.quiesce.web.visitor.Visitor;
import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import java.util.Objects;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Lists edited runbooks, and releases one. */
@RestController
record ReleaseApi(ReleaseRequests releases) {

    @Operation(summary = "List the edited runbooks: the newest versions, and those of active runs.")
    @GetMapping(Routes.RELEASES)
    List<Release> listReleases(Visitor visitor) {
        return releases.list(visitor);
    }

    @Operation(summary = "Read an edited runbook, with its commands and files.")
    @GetMapping(Routes.RELEASE)
    Release readRelease(@PathVariable String digest, Visitor visitor) {
        return releases.read(digest, visitor);
    }

    @Operation(summary = "Release an edited runbook. This needs an approver who has not deployed it.")
    @PostMapping(path = Routes.RELEASE, consumes = MediaType.APPLICATION_JSON_VALUE)
    Release releaseRunbook(@PathVariable String digest, @RequestBody ReleaseRequest request, Visitor visitor) {
        releases.release(digest, Objects.requireNonNullElse(request.comment(), ""), visitor);
        return releases.read(digest, visitor);
    }
}
