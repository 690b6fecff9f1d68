package io.quiesce.access.directory;

import io.quiesce.remote.secrets.SecretFetcher;
import java.time.Clock;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Sets OpenID Connect up if an issuer is set. Nothing here contacts the provider. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty("quiesce.oidc.issuer")
class OidcConfiguration {

    /** The public address of Quiesce. It comes from the settings, because a client can forge the Host header. */
    private final String home;

    OidcConfiguration(@Value("${quiesce.address:}") String address, OidcSettings settings) {
        if (settings.issuer().isEmpty()) {
            throw new InvalidSsoSettingException("quiesce.oidc.issuer", "", "an address, or no such setting");
        }
        this.home = address.strip().replaceFirst("/+$", "");
        if (!OidcSettings.isProtected(home)) {
            throw new InvalidSsoSettingException(
                    "quiesce.address",
                    address,
                    "the address to which OpenID Connect sends people back, such as https://quiesce.example.org;"
                            + " http only on this machine");
        }
    }

    @Bean
    OidcProvider oidcProvider(OidcSettings settings, SecretFetcher secrets) {
        return new OidcProvider(
                settings, new Discovery(settings, home + OidcLogin.CALLBACK, secrets, System::nanoTime));
    }

    @Bean
    Confirmations oidcConfirmations(
            OidcSettings settings,
            SsoSettings sso,
            OidcProvider provider,
            JdbcClient jdbc,
            DirectoryAccounts accounts,
            Clock clock) {
        return new Confirmations(settings, sso, provider, new RefreshTokens(jdbc, settings.issuer()), accounts, clock);
    }

    @Bean
    OidcLogin oidcLogin(
            OidcSettings settings,
            SsoSettings sso,
            OidcProvider provider,
            Confirmations confirmations,
            DirectoryAccounts accounts,
            LoginEvents events) {
        return new OidcLogin(settings, sso, home, provider, confirmations, accounts, events);
    }
}
