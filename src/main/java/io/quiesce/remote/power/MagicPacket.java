package io.quiesce.remote.power;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.inventory.Bmc.WakeOnLan;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HexFormat;

/**
 * Wakes a node with a wake-on-LAN packet: six 0xFF bytes, then its MAC address sixteen times (AMD's white paper 20213
 * on the magic packet). The packet is never acknowledged.
 */
final class MagicPacket implements PowerDriver {

    private static final int TIMES = 16;

    private final WakeOnLan settings;

    MagicPacket(WakeOnLan settings) {
        this.settings = settings;
    }

    @Override
    public CommandResult ask(PowerRequest request, String id, Duration limit) {
        return switch (request) {
            case STATE, UUID ->
                PowerRequestException.refused("wake-on-lan cannot be read").result();
            case ON -> send();
            case FORCE_OFF ->
                PowerRequestException.refused("wake-on-lan only switches on").result();
        };
    }

    private CommandResult send() {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.setBroadcast(true);
            byte[] packet = packet(settings.mac());
            InetAddress everybody = InetAddress.getByName(settings.broadcast());
            socket.send(new DatagramPacket(packet, packet.length, everybody, settings.port()));
            return PowerWord.SENT.answer();
        } catch (IOException e) {
            String cause = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
            String why = "no magic packet could be sent to %s: %s".formatted(settings.broadcast(), cause);
            return PowerRequestException.notSent(Reason.UNREACHABLE, why).result();
        }
    }

    static byte[] packet(String mac) {
        return HexFormat.of().parseHex("ffffffffffff" + mac.replace(":", "").repeat(TIMES));
    }
}
