package io.quiesce.web;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.ApplicationContext;

/** Connects {@link PageRequests} to the application of the test. */
public abstract class WithPages implements PageRequests {

    @LocalServerPort
    int port;

    @Autowired
    ApplicationContext application;

    @Override
    public int port() {
        return port;
    }

    @Override
    public <T> T bean(Class<T> type) {
        return application.getBean(type);
    }
}
