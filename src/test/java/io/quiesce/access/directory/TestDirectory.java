package io.quiesce.access.directory;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import com.unboundid.ldap.listener.interceptor.InMemoryInterceptedSimpleBindRequest;
import com.unboundid.ldap.listener.interceptor.InMemoryOperationInterceptor;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import com.unboundid.ldap.sdk.ResultCode;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** UnboundID's server on loopback, with LDAPS and StartTLS. Everybody's password is {@link #PASSWORD}. */
public final class TestDirectory implements AutoCloseable {

    public static final String PASSWORD = "of-the-directory";
    static final String BASE = "dc=example,dc=org";
    static final String READER = "cn=reader," + BASE;
    static final String READERS_PASSWORD = "of-the-search-account";

    final InMemoryDirectoryServer server;
    private final Path folder;
    private final TestCertificate certificate;
    private final List<String> binds = new CopyOnWriteArrayList<>();
    private volatile CompletableFuture<Boolean> answering = CompletableFuture.completedFuture(true);

    public TestDirectory(Path folder) throws Exception {
        this(folder, "127.0.0.1");
    }

    TestDirectory(Path folder, String certifiedAddress) throws Exception {
        this.folder = folder;
        certificate = TestCertificate.of(certifiedAddress, folder);
        InetAddress loopback = InetAddress.getByName("127.0.0.1");
        InMemoryDirectoryServerConfig config = new InMemoryDirectoryServerConfig(BASE);
        config.setSchema(null);
        config.addAdditionalBindCredentials(READER, READERS_PASSWORD);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig(
                        "ldap", loopback, 0, certificate.server().getSocketFactory()),
                InMemoryListenerConfig.createLDAPSConfig(
                        "ldaps", loopback, 0, certificate.server().getServerSocketFactory(), null));
        config.addInMemoryOperationInterceptor(new InMemoryOperationInterceptor() {
            @Override
            public void processSimpleBindRequest(InMemoryInterceptedSimpleBindRequest bind) throws LDAPException {
                binds.add(bind.getRequest().getBindDN());
                if (!answering.join()) {
                    throw new LDAPException(ResultCode.UNAVAILABLE);
                }
            }
        });
        server = new InMemoryDirectoryServer(config);
        server.add("dn: " + BASE, "objectClass: domain");
        for (String group : List.of("ops", "leads", "storage")) {
            server.add("dn: " + group(group), "objectClass: groupOfNames", "member: " + READER);
        }
        server.startListening();
    }

    /** The settings with which Quiesce uses this server, by StartTLS for {@code ldap}. */
    public Map<String, String> settings(String scheme) throws Exception {
        return settings("%s://127.0.0.1:%d".formatted(scheme, server.getListenPort(scheme)), certificate, folder);
    }

    /** The settings for any server that has this one's base and search account. */
    static Map<String, String> settings(String url, TestCertificate certificate, Path folder) throws Exception {
        Path password = Files.writeString(Files.createTempFile(folder, "bind", ""), READERS_PASSWORD + "\n");
        return new HashMap<>(Map.of(
                "quiesce.ldap.url",
                url,
                "quiesce.ldap.ca-file",
                certificate.file().toString(),
                "quiesce.ldap.bind-dn",
                READER,
                "quiesce.ldap.bind-password-file",
                password.toString(),
                "quiesce.ldap.user-base",
                BASE,
                "quiesce.sso.groups.operator.ldap",
                group("ops") + "; " + group("missing"),
                "quiesce.sso.groups.approver.ldap",
                group("leads"),
                "quiesce.sso.groups.storage-team.ldap",
                group("storage")));
    }

    public void add(String name, String... groups) throws Exception {
        server.add(
                "dn: " + person(name),
                "objectClass: person",
                "uid: " + name,
                "sn: Doe",
                "mail: %s@example.org".formatted(name),
                "userPassword: " + PASSWORD);
        for (String group : groups) {
            join(name, group);
        }
    }

    public void join(String name, String group) throws LDAPException {
        server.modify(group(group), new Modification(ModificationType.ADD, "member", person(name)));
    }

    public void leave(String name, String group) throws LDAPException {
        server.modify(group(group), new Modification(ModificationType.DELETE, "member", person(name)));
    }

    public void rename(String name, String newName) throws LDAPException {
        server.modifyDN(person(name), "uid=" + newName, true);
    }

    public void remove(String name) throws LDAPException {
        server.delete(person(name));
    }

    /** Counts the attempts to bind as this person. */
    public long binds(String name) {
        return binds.stream().filter(person(name)::equalsIgnoreCase).count();
    }

    /** Accepts connections, but answers no bind until {@link #answerAgain}. */
    public void fallSilent() {
        answering = new CompletableFuture<>();
    }

    /** Counts the binds that wait for {@link #answerAgain}. */
    public int waiting() {
        return answering.getNumberOfDependents();
    }

    /** Ends the silence, but answers each bind with "unavailable" until {@link #answerAgain}. */
    public void refuseBinds() {
        answering.complete(false);
    }

    public void answerAgain() {
        answering.complete(true);
        answering = CompletableFuture.completedFuture(true);
    }

    static String person(String name) {
        return "uid=%s,%s".formatted(name, BASE);
    }

    static String group(String name) {
        return "cn=%s,%s".formatted(name, BASE);
    }

    @Override
    public void close() {
        answerAgain();
        server.shutDown(true);
    }
}
