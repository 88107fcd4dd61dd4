package io.myriad.starter;

import org.springframework.context.ApplicationEvent;

/**
 * Published by a service that has to be started again. In a process of its own the service then stops, and its
 * supervisor restarts it.
 */
public final class RestartRequestedEvent extends ApplicationEvent {
    private static final long serialVersionUID = 1L;

    public RestartRequestedEvent(Object source) {
        super(source);
    }
}
