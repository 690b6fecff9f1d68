package io.quiesce.access.http;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

class SessionLimitsTest {

    private final SessionLimits limits = new SessionLimits("default");

    @Test
    void sessionsWithoutALoginAreFewAndShortLivedWhateverTheirAddresses() throws ServletException, IOException {
        List<MockHttpSession> sessions = new ArrayList<>();
        for (int stranger = 0; stranger <= SessionLimits.MAX_WITHOUT_LOGIN; stranger++) {
            sessions.add(visitFrom("2001:db8:%x::1".formatted(stranger)));
        }

        assertThat(sessions).filteredOn(MockHttpSession::isInvalid).containsExactly(sessions.get(0));
        assertThat(sessions.get(1).getMaxInactiveInterval()).isEqualTo(600);
    }

    private MockHttpSession visitFrom(String address) throws ServletException, IOException {
        MockHttpSession session = new MockHttpSession();
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setRemoteAddr(address);
        request.setSession(session);
        RequestContextHolder.setRequestAttributes(new ServletRequestAttributes(request));
        try {
            limits.doFilter(request, new MockHttpServletResponse(), (any, response) -> {});
        } finally {
            RequestContextHolder.resetRequestAttributes();
        }
        return session;
    }
}
