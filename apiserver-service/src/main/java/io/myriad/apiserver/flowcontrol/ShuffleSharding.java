package io.myriad.apiserver.flowcontrol;

/** Deals each flow a hand of queues, so that two flows rarely share all of theirs. */
final class ShuffleSharding {
    private ShuffleSharding() {}

    /**
     * Fills {@code hand} with distinct queue indexes in ascending order.
     *
     * @param entropy the flow's hash; the same value always yields the same hand
     * @param deck the number of queues; at least the hand size
     */
    static void deal(long entropy, int deck, int[] hand) {
        long left = entropy;
        for (int dealt = 0; dealt < hand.length; dealt++) {
            int cards = deck - dealt;
            int card = (int) Long.remainderUnsigned(left, cards);
            left = Long.divideUnsigned(left, cards);
            // The card is an index among those not dealt yet: skip over the ones already in the hand.
            int place = 0;
            while (place < dealt && hand[place] <= card) {
                card++;
                place++;
            }
            System.arraycopy(hand, place, hand, place + 1, dealt - place);
            hand[place] = card;
        }
    }
}
