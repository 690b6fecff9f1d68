package io.quiesce.access;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Controls how logins are set up at startup.
 *
 * @param lab whether to create the lab's logins, whose password is public
 * @param resetAdmin whether to give the login {@code admin} a new password
 * @param loginsFile the file that receives new passwords; null to print them
 */
@ConfigurationProperties("quiesce")
public record AccessSettings(
        boolean lab, boolean resetAdmin, @Nullable Path loginsFile) {}
