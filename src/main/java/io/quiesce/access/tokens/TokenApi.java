package io.quiesce.access.tokens;

import io.quiesce.core.api.IssuedToken;
import io.quiesce.core.api.Routes;
import io.quiesce.core.api.TokenEntry;
import io.quiesce.core.api.TokenRequest;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.security.SecurityRequirement;
import java.util.List;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.security.core.Authentication;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** Lists, issues and revokes tokens for programs. */
@RestController
record TokenApi(Tokens tokens) {

    @Operation(summary = "List your tokens; for an administrator, everybody's. Ended ones are listed for 30 days.")
    @GetMapping(Routes.TOKENS)
    List<TokenEntry> listTokens(Authentication login) {
        return tokens.list(Caller.of(login));
    }

    @Operation(
            summary = "Create a token. This needs a password: a token cannot create tokens.",
            security = @SecurityRequirement(name = "password"))
    @PostMapping(path = Routes.TOKENS, consumes = MediaType.APPLICATION_JSON_VALUE)
    @ResponseStatus(HttpStatus.CREATED)
    IssuedToken issueToken(@RequestBody TokenRequest request, Authentication login) {
        return tokens.issue(Caller.of(login), request);
    }

    @Operation(summary = "Revoke one of your tokens; for an administrator, anybody's.")
    @DeleteMapping(Routes.TOKEN)
    TokenEntry revokeToken(@PathVariable String tokenId, Authentication login) {
        return tokens.revoke(Caller.of(login), tokenId);
    }
}
