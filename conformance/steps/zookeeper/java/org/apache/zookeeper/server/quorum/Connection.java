package org.apache.zookeeper.server.quorum;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A learner's connection to its leader, in memory. A packet arrives, and a server notices a break, only in a step. */
final class Connection {
    /** {@code text} has the kind and the zxid. That of ACKEPOCH also has the learner's current epoch. */
    private record Packet(String text, int bytes) {}

    /** Type, zxid, length of the data, and length of the list of identities. */
    private static final int HEADER_BYTES = 20;

    private static final String END_OF_SNAPSHOT = "BenWasHere";

    final Server leader;
    final End atLearner = new End();
    final End atLeader = new End();
    /** No packet gets through any more. */
    volatile boolean isBroken;

    Connection(Server leader) {
        this.leader = leader;
    }

    final class End extends Socket {
        private byte[] inFlight = {};
        private ByteArrayInputStream arrived = new ByteArrayInputStream(inFlight);
        private volatile boolean isClosed;
        private boolean isReading;
        volatile boolean hasNoticedBreak;

        List<String> describePackets() {
            return listPackets().stream().map(Packet::text).toList();
        }

        /** Those on their way to this end. The tree after SNAP counts as a part of that packet. */
        private synchronized List<Packet> listPackets() {
            var packets = new ArrayList<Packet>();
            ByteBuffer bytes = ByteBuffer.wrap(inFlight);
            while (!isBroken && bytes.remaining() >= HEADER_BYTES) {
                int start = bytes.position();
                int type = bytes.getInt();
                long zxid = bytes.getLong();
                int end = start + HEADER_BYTES + Math.max(0, bytes.getInt());
                String text = Leader.getPacketType(type) + " " + Status.decimal(zxid);
                String epoch = type == Leader.ACKEPOCH ? " " + bytes.getInt() : "";
                if (type == Leader.SNAP) {
                    int signature = new String(inFlight, StandardCharsets.ISO_8859_1).indexOf(END_OF_SNAPSHOT, end);
                    if (signature < 0) {
                        break;
                    }
                    end = signature + END_OF_SNAPSHOT.length();
                }
                packets.add(new Packet(text + epoch, end - start));
                bytes.position(end);
            }
            return packets;
        }

        synchronized void deliverPacket() {
            List<Packet> packets = listPackets();
            Refusal.unless(!packets.isEmpty(), "no packet is on its way");
            Refusal.unless(isReading, "the receiver does not read");
            int length = packets.get(0).bytes();
            arrived = new ByteArrayInputStream(inFlight, 0, length);
            inFlight = Arrays.copyOfRange(inFlight, length, inFlight.length);
            notifyAll();
        }

        synchronized void noticeBreak() {
            isBroken = true;
            hasNoticedBreak = true;
            notifyAll();
        }

        private synchronized void append(byte[] bytes, int offset, int length) {
            inFlight = Arrays.copyOf(inFlight, inFlight.length + length);
            System.arraycopy(bytes, offset, inFlight, inFlight.length - length, length);
        }

        private synchronized int take(byte[] bytes, int offset, int length) throws IOException {
            isReading = true;
            try {
                while (arrived.available() == 0 && !hasNoticedBreak) {
                    wait();
                }
            } catch (InterruptedException error) {
                throw new InterruptedIOException();
            } finally {
                isReading = false;
            }
            return arrived.read(bytes, offset, length);
        }

        @Override
        public InputStream getInputStream() {
            return new InputStream() {
                @Override
                public int read() {
                    throw new UnsupportedOperationException("ZooKeeper reads through a buffer");
                }

                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    return take(bytes, offset, length);
                }
            };
        }

        @Override
        public OutputStream getOutputStream() {
            return new OutputStream() {
                @Override
                public void write(int value) {
                    throw new UnsupportedOperationException("ZooKeeper writes through a buffer");
                }

                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    if (hasNoticedBreak) {
                        throw new SocketException("closed");
                    }
                    (End.this == atLeader ? atLearner : atLeader).append(bytes, offset, length);
                }
            };
        }

        @Override
        public void connect(SocketAddress address, int timeoutMs) {
            leader.accept(atLeader);
        }

        @Override
        public void close() {
            isClosed = true;
            noticeBreak();
        }

        @Override
        public boolean isClosed() {
            return isClosed;
        }

        @Override
        public boolean isConnected() {
            return true;
        }

        @Override
        public void setSoTimeout(int timeoutMs) {}

        @Override
        public void setTcpNoDelay(boolean isOn) {}

        @Override
        public SocketAddress getRemoteSocketAddress() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        }

        @Override
        public SocketAddress getLocalSocketAddress() {
            return getRemoteSocketAddress();
        }

        @Override
        public String toString() {
            return "connection to server " + leader.id;
        }
    }
}
