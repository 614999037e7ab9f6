ssh worker-1 ip netns add blue
ssh worker-1 ip netns exec blue ip link set lo up
ssh worker-1 'ip netns exec blue sleep 5000 &'
ssh worker-1 ip netns delete old
