package io.quiesce;

import io.quiesce.app.start.Start;
import org.springframework.boot.actuate.autoconfigure.ldap.LdapHealthContributorAutoConfiguration;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.ldap.LdapAutoConfiguration;

/** Starts Quiesce; with the argument {@code lab}, the lab alone. */
// with Spring LDAP on the class path, these would check a server on localhost as part of the health
@SpringBootApplication(exclude = {LdapAutoConfiguration.class, LdapHealthContributorAutoConfiguration.class})
public class Quiesce {

    public static void main(String[] args) {
        Start.run(Quiesce.class, args);
    }
}
