package io.quiesce.access.directory;

import io.quiesce.core.basics.CaFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.Map;
import javax.naming.directory.DirContext;
import javax.net.ssl.SSLSocketFactory;
import org.springframework.ldap.core.support.DefaultTlsDirContextAuthenticationStrategy;
import org.springframework.ldap.core.support.LdapContextSource;

/** Opens connections, with timeouts and TLS. None is pooled, so a server's restart leaves no dead one behind. */
final class LdapConnections extends LdapContextSource {

    private final LdapSockets sockets;
    private final boolean binaryIds;

    LdapConnections(LdapSettings settings) {
        sockets = new LdapSockets(trusting(settings.caFile()), settings.timeout());
        binaryIds = settings.idAttribute().equalsIgnoreCase("objectGUID");
        String timeout = Long.toString(settings.timeout().toMillis());
        Map<String, Object> environment = new HashMap<>();
        environment.put("com.sun.jndi.ldap.connect.timeout", timeout);
        environment.put("com.sun.jndi.ldap.read.timeout", timeout);
        environment.put("java.naming.ldap.attributes.binary", "objectGUID");
        environment.put("java.naming.ldap.derefAliases", "never");
        if (settings.isLdaps()) {
            environment.put("java.naming.ldap.factory.socket", LdapSockets.class.getName());
        } else if (settings.startTls()) {
            var startTls = new DefaultTlsDirContextAuthenticationStrategy();
            startTls.setSslSocketFactory(sockets);
            setAuthenticationStrategy(startTls);
        }
        setUrls(settings.urls().toArray(String[]::new));
        setUserDn(settings.bindDn());
        setBaseEnvironmentProperties(environment);
        afterPropertiesSet();
    }

    @Override
    public DirContext getContext(String dn, String password) {
        return sockets.use(() -> super.getContext(dn, password));
    }

    boolean hasBinaryIds() {
        return binaryIds;
    }

    private static SSLSocketFactory trusting(String caFile) {
        try {
            return caFile.isEmpty()
                    ? (SSLSocketFactory) SSLSocketFactory.getDefault()
                    : CaFile.context(Path.of(caFile)).getSocketFactory();
        } catch (IOException | GeneralSecurityException e) {
            throw new InvalidSsoSettingException("quiesce.ldap.ca-file", caFile, "a readable file of PEM certificates");
        }
    }
}
