package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TunedSocketsTest {

    private final TunedSockets sockets = new TunedSockets();
    private ServerSocket server;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket();
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void end() throws IOException {
        server.close();
    }

    @Test
    void closingResetsTheConnectionToASilentPeer() throws IOException {
        Socket socket = connected();
        try (Socket peer = server.accept()) {
            socket.getInputStream();
            await().atMost(Duration.ofSeconds(10))
                    .until(() -> sockets.silence(socket).compareTo(Duration.ofMillis(1_500)) > 0);
            socket.getOutputStream().write("launch".getBytes());

            socket.close();

            assertThatThrownBy(() -> peer.getInputStream().readAllBytes()).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void aPeerThatAnswersHearsAllThatWasSent() throws IOException {
        Socket socket = connected();
        try (Socket peer = server.accept()) {
            InputStream in = socket.getInputStream();
            try (OutputStream out = peer.getOutputStream()) {
                out.write('x');
                assertThat(in.read()).isEqualTo('x');
                socket.getOutputStream().write("good bye".getBytes());

                socket.close();

                assertThat(peer.getInputStream().readAllBytes()).asString().isEqualTo("good bye");
            }
        }
    }

    private Socket connected() throws IOException {
        return sockets.createSocket(server.getInetAddress(), server.getLocalPort());
    }
}
