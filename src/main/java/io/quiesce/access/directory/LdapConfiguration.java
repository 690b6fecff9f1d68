package io.quiesce.access.directory;

import io.quiesce.remote.secrets.SecretFetcher;
import java.time.Clock;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Sets up LDAP. Opens no connection at startup, because the directory may be down. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty("quiesce.ldap.url")
class LdapConfiguration {

    @Bean
    LdapDirectory ldapDirectory(LdapSettings settings, SsoSettings sso, SecretFetcher secrets, Clock clock) {
        return new LdapDirectory(settings, sso, secrets, clock);
    }

    @Bean
    LdapConfirmations ldapConfirmations(
            LdapDirectory directory, DirectoryAccounts accounts, SsoSettings sso, Clock clock) {
        return new LdapConfirmations(directory, accounts, sso.confirmEvery(), clock);
    }
}
