first: signal
lost: both
